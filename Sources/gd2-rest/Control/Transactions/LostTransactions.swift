import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

/// Transactions that this gd2-rest started and another one took over, because this one was stopped
/// for longer than its lease. The client is told how they really ended.
extension TransactionRunner {
    /// Whether another gd2-rest has written or removed the journal. False if the store doesn't
    /// answer.
    func isTaken(_ id: TransactionID, _ written: Written) async -> Bool {
        guard written.journal != 0, let keys = try? await keys() else { return false }
        do {
            let found = try await store.get(keys.transaction(id))
            return found?.modRevision != written.journal
        } catch { return false }
    }

    /// Waits for the end of `job`. Returns the revision at which it is seen as done, or throws why
    /// it failed.
    func endedElsewhere(_ job: JobID, _ failure: GD2Error) async throws -> Int64 {
        let view: MirrorView
        do {
            view = try await mirror.first(timeout: Limits.takenWait) { view in
                JobShapes.record(job, view)?.state.hasEnded == true
            }
        } catch {
            throw GD2Error(
                .unavailable,
                "another node has taken over this change (\(failure.message)): "
                    + "glustercli job wait \(job)", fields: ["job": job.description])
        }
        if let failure = JobShapes.record(job, view)?.error { throw GD2Error(failure) }
        return view.revision
    }
}
