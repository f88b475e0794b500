import GD2Error
import StoreAPI
import Transaction

/// The first write of a transaction was refused, so nothing of it is in the store.
struct NotBegun: Error {
    var why: GD2Error
}

/// A transaction's first write also takes its lock, unless it was taken before.
extension TransactionRunner {
    static let changedMeanwhile = "the volume or a peer of it was changed meanwhile"

    func taking(_ work: Work) -> [StoreAPI.Operation] {
        work.lock.taking.map { [$0.operation] } ?? []
    }

    /// The commit's conditions, so that nothing starts in vain, and that the job doesn't exist.
    /// Otherwise a write that arrives late could start the transaction again after its end, and the
    /// undo would remove what was created.
    func firstConditions(_ work: Work, _ keys: StoreKeys) -> [Compare]? {
        guard let taking = work.lock.taking else { return nil }
        let id = work.engine.record.job
        return taking.conditions + [.createRevision(key: keys.job(id), equals: 0)]
            + (work.commit?.conditions ?? [])
    }

    /// Why a write was refused that needs the lock, or was to take it.
    func refusal(_ work: Work, _ record: TransactionRecord) async throws -> any Error {
        guard let taking = work.lock.taking else { return Self.lockLost }
        if let held = try await ObjectLock.holder(of: record.lock, store: store) {
            return NotBegun(why: held)
        }
        do { try await taking.check() } catch let used as GD2Error { return NotBegun(why: used) }
        return NotBegun(
            why: GD2Error(.conflict, "\(Self.changedMeanwhile): try again"))
    }
}
