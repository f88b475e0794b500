import GD2Error
import StoreAPI
import StoreMirror

extension LocalStore {
    /// Updates a record that nothing else depends on. Nil stands for an absent record. `change`
    /// runs again after a concurrent write. A dry run writes nothing.
    @discardableResult func update<Record: Codable & Equatable>(
        at place: (StoreKeys) -> String, isDryRun: Bool = false,
        adding operations: (Record?, Record?) throws -> [StoreAPI.Operation] = { _, _ in [] },
        _ change: (Record?) throws -> Record?
    ) async throws -> (old: Record?, new: Record?) {
        try await requireWritable()
        let key = place(try await mirror.identity(of: store).keys)
        for _ in 0..<Limits.storeTries {
            let known = try await store.get(key)
            let old = try known.map { try RecordCoding.decode(Record.self, from: $0.value) }
            let new = try change(old)
            guard !isDryRun, new != old else { return (old, new) }
            let write: StoreAPI.Operation =
                try new.map { .put(key: key, value: try RecordCoding.encode($0)) }
                ?? .delete(key: key)
            let result = try await store.txn(
                if: [.modRevision(key: key, equals: known?.modRevision ?? 0)],
                then: ChangeReceipt.adding(to: [write] + operations(old, new)))
            try await mirror.see(result.revision)
            if result.succeeded { return (old, new) }
        }
        throw GD2Error(.conflict, "another request is changing the same settings; try again")
    }
}
