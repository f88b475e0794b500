import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization

/// Advances the runs whose jobs this gd2-rest owns. When it dies, another gd2-rest adopts the job
/// and continues from the run's record.
final class BackupRunner: Sendable {
    enum Wait: Hashable {
        case unreachable, lease, node, snapshot
    }

    static let shared = BackupRunner()
    /// Bounds the steps of one pass, after which the job shows the progress.
    private static let stepsPerPass = 8

    let clock: ServiceClock
    /// When each wait of each run began. These are not stored, because clocks differ between
    /// nodes. A new owner waits again from the start.
    private let waits = Mutex<[String: [Wait: Duration]]>([:])
    /// The latest inspection of each run, and its worker. A new owner starts them again.
    let inspections = Mutex<[String: (worker: String, state: BackupInspection)]>([:])

    init(clock: ServiceClock = .system) { self.clock = clock }

    var now: Int64 { clock.unixMs() / 1_000 }

    func workflow(_ operation: BackupRun.Operation) -> Workflow {
        Workflow(
            operation == .backup ? "backup" : "backup-\(operation)",
            state: { key, core throws(GD2Error) in await self.advance(key, core) },
            cancel: { key, core throws(GD2Error) in try await self.cancel(key, core) })
    }

    func advance(_ key: String, _ core: any VolumeCore) async -> Workflow.State {
        do throws(GD2Error) {
            for _ in 0..<Self.stepsPerPass {
                guard let run = try await find(key, core) else {
                    return try await result(key, core)
                }
                if let state = try await BackupStep(run: run, runner: self, core: core).take() {
                    return state
                }
            }
            return .running(left: 100, "starting")
        } catch {
            // While the store is down, so is every node's confirmation of its run.
            endWait(.unreachable, of: key)
            return .running(left: 100, "retrying: \(error.message)")
        }
    }

    /// Starts the wait if necessary, and returns true once it has lasted for `limit`.
    func hasWaited(_ wait: Wait, of key: String, for limit: Duration) -> Bool {
        let now = clock.now()
        return waits.withLock { waits in
            let start = waits[key]?[wait] ?? now
            waits[key, default: [:]][wait] = start
            return now - start >= limit
        }
    }

    func endWait(_ wait: Wait, of key: String) { waits.withLock { $0[key]?[wait] = nil } }

    private func cancel(_ key: String, _ core: any VolumeCore) async throws(GD2Error) {
        try await BackupRecords.update(core) { records in
            guard records.runs[key]?.stop == nil else { return }
            records.runs[key]?.stop = BackupOutcome(.cancelled, "", at: now)
        }
    }

    private func find(_ key: String, _ core: any VolumeCore) async throws(GD2Error) -> BackupRun? {
        if let run = try await BackupRun.all(core)[key] { return run }
        if try await FinishedBackupRun.all(core)[key] != nil { return nil }
        // The job is created before the run, under the lock.
        return try await BackupRecords.update(core) { $0.runs[key] }
    }

    private func result(_ key: String, _ core: any VolumeCore) async throws(GD2Error)
        -> Workflow.State
    {
        waits.withLock { $0[key] = nil }
        inspections.withLock { $0[key] = nil }
        guard let result = try await FinishedBackupRun.all(core)[key] else {
            return .failed(
                GD2Error(
                    .conflict,
                    "cannot find the job's result in the store (etcd); see glustercli backup status"
                )
            )
        }
        return switch result.outcome.state {
        case .done: .succeeded(result.outcome.text)
        case .cancelled: .stopped
        case .failed:
            .failed(GD2Error(.conflict, "cannot \(result.action): \(result.outcome.advised)"))
        }
    }
}
