import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

/// Handles transactions that another gd2-rest took over because this process was paused for longer
/// than its lease. The client still receives the real outcome.
extension TransactionRunner {
    /// Whether another gd2-rest has written or removed the journal. False if the store is
    /// unreachable.
    func isTaken(_ id: TransactionID, _ written: Written) async -> Bool {
        guard written.journal != 0, let keys = try? await keys() else { return false }
        do {
            let found = try await store.get(keys.transaction(id))
            return found?.modRevision != written.journal
        } catch { return false }
    }

    /// Waits for `job` to finish. Returns a revision at which it is done, or throws its error.
    func endedElsewhere(_ job: JobID, _ failure: GD2Error) async throws -> Int64 {
        let view: MirrorView
        do {
            view = try await mirror.first(timeout: Limits.takenWait) { view in
                JobPresenter.record(job, view)?.state.hasEnded == true
            }
        } catch {
            throw GD2Error(
                .unavailable,
                "this node could not finish the job (\(failure.message)), "
                    + "so another node has taken over; "
                    + "wait for the result with glustercli job wait \(job)",
                fields: ["job": job.description])
        }
        if let failure = JobPresenter.record(job, view)?.error { throw GD2Error(failure) }
        return view.revision
    }
}
