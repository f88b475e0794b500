import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization

/// Starts the backups, drills and prunes that are due. One node checks every 15 s, and two more
/// every two minutes, in case gd2-rest is not running on the first.
final class BackupScheduler: Sendable {
    private static let nodes = 3
    private static let passesPerStandbyCheck = 8
    private static let hour: Int64 = 3_600
    private static let day: Int64 = 86_400

    private let passes = Atomic(0)

    var reconciler: ControlReconciler {
        .periodic("backups", summary: "Starts scheduled backups, test restores and pruning.") {
            node, core in
            let pass = self.passes.wrappingAdd(1, ordering: .relaxed).oldValue
            let peers = Set(try await core.peers().values.filter { !$0.isWitness }.map(\.id))
            let place = try await core.workers(Self.nodes, among: peers).firstIndex(of: node)
            guard let place, place == 0 || pass.isMultiple(of: Self.passesPerStandbyCheck),
                try await BackupRoutes.isAvailable(core)
            else { return }
            try await Self.startDue(core, now: .unixSeconds)
        }
    }

    static func startDue(_ core: any VolumeCore, now: Int64) async throws(GD2Error) {
        guard try await !BackupPlan.all(core).isEmpty else { return }
        let peers = Set(try await core.peers().values.filter { !$0.isInMaintenance }.map(\.id))
        let volumes = Dictionary(try await core.volumes().map { ($0.id, $0) }) { $1 }
        let call = RouteCall(caller: "backup schedule", parameters: [:])
        var records = try await BackupRecords(core)
        // The lock is a write to the store, so it is taken only if something is due.
        if await followVolumes(&records, core, now: now) {
            records = try await BackupRecords.update(core) { records in
                _ = await followVolumes(&records, core, now: now)
                return records
            }
        }
        for _ in 0..<BackupLimits.runs where next(records, volumes, on: peers, now: now) != nil {
            records = try await BackupRecords.update(core) { records in
                guard let run = next(records, volumes, on: peers, now: now) else { return records }
                let volume = run.volume.flatMap { volumes[$0] }
                try await records.begin(run, of: volume, core, for: call, now: now)
                return records
            }
        }
    }

    /// Removes the plans of deleted volumes and targets, and notes pauses. Returns true after a
    /// change.
    private static func followVolumes(
        _ records: inout BackupRecords, _ core: any VolumeCore, now: Int64
    ) async -> Bool {
        var changes = 0
        for (key, old) in records.plans where changes < BackupLimits.plansPerWrite {
            var plan: BackupPlan? = records.targets[old.target] == nil ? nil : old
            if let id = old.volume {
                do throws(GD2Error) {
                    let isStarted = try await core.volume("\(id)").head.state == .started
                    if isStarted, old.isPaused == true { plan?.resumedSeconds = now }
                    plan?.isPaused = isStarted ? nil : true
                } catch {
                    // An unreadable volume keeps its plan, and has its own finding.
                    if error.code == .notFound { plan = nil }
                }
            }
            if plan != old { changes += 1 }
            records.plans[key] = plan
        }
        return changes > 0
    }

    /// Returns a run that is due, and whose target has room and one of the `peers`.
    static func next(
        _ records: BackupRecords, _ volumes: [VolumeID: Volume], on peers: Set<PeerID> = [],
        now: Int64
    )
        -> BackupRun?
    {
        // Half of the runs are reserved for users.
        guard records.runs.count < BackupLimits.runs / 2 else { return nil }
        let plans = records.plans.values.filter { $0.volume.map { volumes[$0] != nil } ?? true }
        let byTarget = Dictionary(grouping: plans, by: \.target)
        let targets = records.targets.values.filter { !$0.hasNoNode(among: peers) }
        return targets.sorted { $0.name < $1.name }.lazy.compactMap { target in
            next(of: target, byTarget[target.name] ?? [], records, volumes, now: now)
        }.first
    }

    private static func next(
        of target: BackupTarget, _ plans: [BackupPlan], _ records: BackupRecords,
        _ volumes: [VolumeID: Volume], now: Int64
    ) -> BackupRun? {
        let runs = records.runs.values.filter { $0.target == target.name }
        guard runs.count < BackupLimits.runsPerTarget,
            !runs.contains(where: { $0.operation == .prune })
        else { return nil }
        var due: [(seconds: Int64, run: BackupRun)] = []
        for plan in plans where !runs.contains(where: { $0.volume == plan.volume }) {
            let volume = plan.volume.flatMap { volumes[$0] }
            let times: [(BackupRun.Operation, Int64?)] = [
                (.backup, volume.pausesBackups ? nil : plan.backupDue(at: now)),
                (.drill, plan.drillDue(at: now)),
            ]
            for case (let operation, let seconds?) in times where seconds <= now {
                var run = BackupRun(operation, plan, of: volume)
                run.isThorough = target.isCheckDue(at: now)
                due.append((seconds, run))
            }
        }
        let first = due.min { $0.seconds < $1.seconds }?.run
        guard let since = target.pruneDueSeconds, since <= now,
            !records.policies(of: target.name).isEmpty
        else { return first }
        // A prune needs the target to itself. Once it is late, it goes first, unless that would
        // make all backups wait for a long run.
        let isLate =
            now - since > hour && runs.allSatisfy { now - ($0.admittedSeconds ?? now) < hour }
        if let first, !isLate { return first }
        guard runs.isEmpty else { return nil }
        var prune = BackupRun(pruning: target)
        prune.isThorough = now - (target.freedSeconds ?? 0) >= day
        return prune
    }
}
