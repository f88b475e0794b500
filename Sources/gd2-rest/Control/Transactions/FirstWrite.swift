import GD2Error
import StoreAPI
import Transaction

/// The first write of a transaction was rejected, so the transaction left nothing in the store.
struct FirstWriteRejected: Error {
    var why: GD2Error
}

/// A transaction's first write also takes its lock, unless it was taken before.
extension TransactionRunner {
    static let changedMeanwhile = "another request changed the volume or one of its nodes"

    func acquisition(_ work: Work) -> [StoreAPI.Operation] {
        work.lock.acquisition.map { [$0.operation] } ?? []
    }

    /// Returns the conditions of the first write. They include the commit's conditions, so that a
    /// transaction that cannot commit never starts. They also require that the job does not exist.
    /// Otherwise a delayed write could restart a finished transaction, and the rollback would
    /// remove what it created.
    func firstConditions(_ work: Work, _ keys: StoreKeys) -> [Compare]? {
        guard let acquisition = work.lock.acquisition else { return nil }
        let id = work.engine.record.job
        return acquisition.conditions + [.createRevision(key: keys.job(id), equals: 0)]
            + (work.commit?.conditions ?? [])
    }

    /// Returns the reason the store rejected a write that required or acquired the lock.
    func refusal(_ work: Work, _ record: TransactionRecord) async throws -> any Error {
        guard let acquisition = work.lock.acquisition else { return Self.lockLost }
        if let held = try await ObjectLock.holder(of: record.lock, store: store) {
            return FirstWriteRejected(why: held)
        }
        do { try await acquisition.check() } catch let used as GD2Error {
            return FirstWriteRejected(why: used)
        }
        return FirstWriteRejected(
            why: GD2Error(.conflict, "\(Self.changedMeanwhile); try again"))
    }
}
