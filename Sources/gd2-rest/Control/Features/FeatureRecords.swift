import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// The settings and per-volume records that features keep in the store.
struct FeatureRecords: Sendable {
    let local: LocalStore

    func all(_ feature: String, of volume: Volume) async throws -> [String: [UInt8]] {
        let prefix = try await prefix(feature, volume)
        return try await local.store.records(below: prefix)
    }

    func set(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume) async throws {
        let prefix = try await prefix(feature, volume)
        let keys = try await local.mirror.identity(of: local.store).keys
        let head = keys.volumeHead(volume.id)
        // Without this check, the records could outlive a volume that was just deleted.
        guard let known = try await local.store.get(head) else { throw Self.isGone(volume) }
        let operations = changes.sorted { $0.key < $1.key }.map { key, value in
            value.map { .put(key: prefix + key, value: $0) }
                ?? StoreAPI.Operation.delete(key: prefix + key)
        }
        let exists = Compare.createRevision(key: head, equals: known.createRevision)
        for start in stride(from: 0, to: operations.count, by: ChangeReceipt.operationsMax) {
            let end = min(start + ChangeReceipt.operationsMax, operations.count)
            let result = try await local.store.txn(
                if: HeldLocks.conditions + [exists],
                then: ChangeReceipt.adding(to: Array(operations[start..<end])))
            guard result.succeeded else {
                let found = try await local.store.get(head)
                if found?.createRevision == known.createRevision { throw Self.lockExpired(feature) }
                throw Self.isGone(volume)
            }
        }
    }

    func settings(_ feature: String) async throws -> [String: String] {
        let prefix = try await local.mirror.identity(of: local.store).keys.featureSettings(feature)
        return try await local.store.records(below: prefix).mapValues {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// An epoch begins with a write to its key, and revisions keep growing from those of the
    /// restored data. So a record needs no epoch of its own, whichever version wrote it.
    func restoredSettings(_ feature: String) async throws -> Set<String> {
        let keys = try await local.mirror.identity(of: local.store).keys
        let prefix = keys.featureSettings(feature)
        let values = try await local.store.list(prefix: prefix).values
        guard !values.isEmpty else { return [] }
        let start = try await local.store.get(keys.epoch)
        let epoch = try await local.store.identity().epoch
        // A restored store serves requests for a moment before gd2-store writes the new epoch.
        guard let start, try RecordCoding.decode(StoredEpoch.self, from: start.value).epoch >= epoch
        else {
            throw GD2Error(.unavailable, "the store (etcd) is still being recovered; try again")
        }
        let restored = values.filter { $0.modRevision < start.modRevision }
        return Set(restored.map { String($0.key.dropFirst(prefix.count)) })
    }

    func setSettings(_ changes: [String: String?], _ feature: String) async throws {
        let prefix = try await local.mirror.identity(of: local.store).keys.featureSettings(feature)
        let operations = changes.map { key, value in
            value.map { .put(key: prefix + key, value: Array($0.utf8)) }
                ?? StoreAPI.Operation.delete(key: prefix + key)
        }
        let result = try await local.store.txn(
            if: HeldLocks.conditions, then: ChangeReceipt.adding(to: operations))
        guard result.succeeded else { throw Self.lockExpired(feature) }
    }

    private func prefix(_ feature: String, _ volume: Volume) async throws -> String {
        try await local.mirror.identity(of: local.store).keys
            .featureRecords(feature, of: volume.id)
    }

    private static func lockExpired(_ feature: String) -> GD2Error {
        GD2Error(.conflict, "cannot save the change to \(feature): its lock has expired; try again")
    }

    private static func isGone(_ volume: Volume) -> GD2Error {
        GD2Error(.notFound, "volume \(volume.name) was deleted by another request")
    }
}
