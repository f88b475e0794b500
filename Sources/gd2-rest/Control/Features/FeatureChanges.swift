import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import Transaction

/// Runs transactions on behalf of features.
extension VolumeTransactions {
    func execute(
        _ spec: FeatureChange, _ feature: String, of volume: Volume, _ changeRequest: ChangeRequest
    ) async throws {
        let state = try await cluster.fresh()
        let headKey = try await cluster.keys().volumeHead(volume.id)
        guard state.volumes[volume.id] == volume, let head = cluster.mirror.view.values[headKey]
        else {
            throw GD2Error(
                .conflict, "volume \(volume.name) was changed by another request; try again")
        }
        try await cluster.checkReachable(
            Set(spec.steps.filter { !$0.isAfterCommit }.map(\.peer)), state,
            "cannot change volume \(volume.name)")
        var value = head.value
        if !spec.tasks.isEmpty {
            var changed = volume.head
            changed.tasks = (volume.head.tasks ?? [:]).merging(spec.tasks) { $1 }
            value = try RecordCoding.encode(changed, updating: head.value)
        }
        let change = try await locking(volume, spec.operation, changeRequest)
        let keys = change.keys
        let names = keys.featureNames(feature)
        let records = keys.featureRecords(feature, of: volume.id)
        let owner = Array(volume.id.description.utf8)
        let commit = TransactionRunner.Commit(
            conditions: [.modRevision(key: headKey, equals: head.modRevision)]
                + spec.taken.map { .createRevision(key: names + $0, equals: 0) },
            // Rewriting the head invalidates a deletion that has already passed its checks
            // (`delete`).
            operations: [.put(key: headKey, value: value)]
                + spec.taken.map { .put(key: names + $0, value: owner) }
                + spec.released.map { .delete(key: names + $0) }
                + spec.records.sorted { $0.key < $1.key }.map { key, value in
                    value.map { .put(key: records + key, value: $0) }
                        ?? StoreAPI.Operation.delete(key: records + key)
                })
        let operation = TransactionRecord.Operation(rawValue: spec.operation)
        try await perform(
            change.record(operation, spec.steps), change, commit, changeRequest)
    }
}

extension FeatureRecords {
    func names(_ feature: String) async throws -> [String: VolumeID] {
        let prefix = try await local.mirror.identity(of: local.store).keys.featureNames(feature)
        return try await local.store.records(below: prefix).compactMapValues {
            VolumeID(String(decoding: $0, as: UTF8.self))
        }
    }

    func releaseNames(_ feature: String, of volume: Volume) async throws {
        let prefix = try await local.mirror.identity(of: local.store).keys.featureNames(feature)
        for (name, owner) in try await names(feature) where owner == volume.id {
            _ = try await local.store.txn(if: [], then: [.delete(key: prefix + name)])
        }
    }
}
