import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// GD2's route that changes a volume's metadata. It is not a job, because no node acts on it.
struct MetadataRoute: Sendable {
    let cluster: ClusterAccess

    var listed: [RouteHandler] {
        [
            .change(API.editVolume, .inItsTxn) { body, call in
                let volume = try await cluster.volume(call.volume, in: cluster.fresh())
                let (old, new) = (volume.head.metadata, try Self.edited(volume, body))
                let changes = body.metadata.keys.sorted().filter { old[$0] != new[$0] }.map { key in
                    PendingChange(
                        new[key] == nil ? .reset : .set, "metadata/\(key)",
                        "\(key) would be \(new[key].map { "set to \"\($0)\"" } ?? "removed")",
                        from: old[key], to: new[key])
                }
                return DryRunInfo(changes: changes)
            } answer: { body, call in
                try await edit(call.volume, body, call.change)
            }
        ]
    }

    /// Throws if `metadata` has the key that marks the volume as shared storage. Removing that key
    /// would unmount the volume on every node, and adding it would lock out its clients.
    static func checkReserved(_ metadata: [String: String], of name: String) throws(GD2Error) {
        let key = SharedStorage.metadataKey
        guard name == SharedStorage.volumeName, metadata[key] != nil else { return }
        throw GD2Error(
            .invalid,
            "metadata key \(key) of volume \(name) is reserved; "
                + "set the cluster-wide option \(SharedStorage.optionKey) instead")
    }

    private static func edited(_ volume: Volume, _ body: VolEditReq) throws(GD2Error)
        -> [String: String]
    {
        try UserMetadata.checkKeys(Array(body.metadata.keys))
        try checkReserved(body.metadata, of: "\(volume.name)")
        let old = volume.head.metadata
        if body.deletes == true { return old.filter { body.metadata[$0.key] == nil } }
        let new = old.merging(body.metadata) { $1 }
        try UserMetadata.checkSize(new)
        return new
    }

    private func edit(_ name: String, _ body: VolEditReq, _ changeRequest: ChangeRequest)
        async throws
        -> VolumeInfo
    {
        for _ in 0..<Limits.storeTries {
            let state = try await cluster.fresh()
            var volume = try cluster.volume(name, in: state)
            let keys = try await cluster.keys()
            let (key, object) = (keys.volumeHead(volume.id), "volume/\(volume.name)")
            guard let known = cluster.mirror.view.values[key],
                known.modRevision == state.headRevision(of: volume.id)
            else { continue }
            volume.head.metadata = try Self.edited(volume, body)
            let value = try RecordCoding.encode(volume.head, updating: known.value)
            let info = VolumePresenter(state: state).info(volume)
            let result = try await cluster.local.write(
                value, at: key,
                if: [
                    .modRevision(key: key, equals: known.modRevision),
                    .createRevision(key: keys.lock(object), equals: 0),
                ] + changeRequest.conditions(keys),
                then: [.put(key: key, value: value)]
                    + changeRequest.keeping(keys, answer: StoredAnswer(status: 200, json: info)))
            try await cluster.mirror.see(result.revision)
            if result.succeeded { return info }
            try await changeRequest.checkConditions(keys, cluster.store)
            if let held = try await ObjectLock.holder(of: object, store: cluster.store) {
                throw held
            }
        }
        throw GD2Error(.conflict, "volume \(name) is being changed by another request; try again")
    }
}
