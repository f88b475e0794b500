import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// The transactions that add a volume to the store and remove it.
extension VolumeTransactions {
    func create(
        _ volume: Volume, _ steps: [Step], _ changeRequest: ChangeRequest, _ state: ClusterState
    )
        async throws
    {
        let stay = try PeerGuard.conditions(for: Set(steps.map(\.peer)), cluster.mirror.view)
        let change = try await locking(volume, "create-volume", changeRequest)
        var record = change.record(.createVolume, steps)
        if volume.head.generation != 1 { record.generation = volume.head.generation }
        let names = volume.allNames.map(change.keys.volumeName)
        let keys = change.keys
        let path = "/v1/volumes/\(volume.name)"
        let commit = TransactionRunner.Commit(
            begin: try changeRequest.keeping(
                keys, job: changeRequest.job,
                answer: StoredAnswer(
                    status: 201, headers: ["Location": path],
                    json: VolumePresenter(state: state).info(volume))),
            preparation: try Self.generation(of: volume, keys),
            conditions: (names + [keys.volumeHead(volume.id)]).map {
                .createRevision(key: $0, equals: 0)
            } + stay,
            operations: names.map { .put(key: $0, value: Array(volume.id.description.utf8)) } + [
                .put(
                    key: keys.volumeOptions(volume.id),
                    value: try RecordCoding.encode(StoredOptions(of: volume))),
                .put(
                    key: keys.volumeHead(volume.id), value: try RecordCoding.encode(volume.head)),
            ], events: Self.events(creating: volume.head),
            release: changeRequest.releasing(keys))
        try await perform(record, change, commit, changeRequest)
    }

    /// Returns the writes that store a generation. Readers ignore it until a head refers to it.
    static func generation(of volume: Volume, _ keys: StoreKeys) throws -> [StoreAPI.Operation] {
        let generation = volume.head.generation
        var operations: [StoreAPI.Operation] = [
            .put(
                key: keys.generationLayout(volume.id, generation),
                value: try RecordCoding.encode(StoredLayout(volume.topology)))
        ]
        let bricks = volume.topology.bricks
        let size = StoreAPI.Limits.bricksPerRecord
        for (chunk, start) in stride(from: 0, to: bricks.count, by: size).enumerated() {
            let part = Array(bricks[start..<min(start + size, bricks.count)])
            operations.append(
                .put(
                    key: keys.generationBricks(volume.id, generation, chunk: chunk),
                    value: try RecordCoding.encode(StoredBricks(part))))
        }
        return operations
    }

    /// `steps` replace the default steps, which remove the volume ID from the bricks.
    func remove(
        _ volume: Volume, in state: ClusterState, steps: [Step]?, events: [StoredEvent] = [],
        _ changeRequest: ChangeRequest
    )
        async throws
    {
        let headKey = try await cluster.keys().volumeHead(volume.id)
        // Any change that a feature makes to the volume after `state` also changes the head.
        let known = state.headRevision(of: volume.id) ?? 0
        let change = try await locking(volume, "delete-volume", changeRequest)
        let keys = change.keys
        let record = change.record(
            .deleteVolume, steps ?? Step.perNode(.removeBricks, volume.topology.allBricks, volume))
        let schema = cluster.mirror.view.values[keys.schemaVersion]
        let hasRecords = cluster.gates.isOpen(.featureKeys, at: schema)
        let removal = state.volumes[volume.id].map { Self.events(removing: $0.head) } ?? []
        let commit = TransactionRunner.Commit(
            begin: try changeRequest.keeping(
                keys, job: changeRequest.job, answer: try StoredAnswer(status: 204)),
            conditions: [.modRevision(key: headKey, equals: known)],
            operations: volume.allNames.map { .delete(key: keys.volumeName($0)) } + [
                .deletePrefix(keys.volumes + "\(volume.id)/")
            ] + (hasRecords ? [.deletePrefix(keys.featureRecords(of: volume.id))] : []),
            events: removal + events,
            release: changeRequest.releasing(keys))
        try await perform(record, change, commit, changeRequest)
    }

    private static func events(creating head: VolumeHead) -> [StoredEvent] {
        if let snapshot = head.snapshot { return [.snapshot(snapshot, isActive: true)] }
        // A volume with former names existed before, and is being attached again.
        return head.formerNames == nil ? StoredEvent.volume(.volumeCreated, head) : []
    }

    private static func events(removing head: VolumeHead) -> [StoredEvent] {
        if let snapshot = head.snapshot { return [.snapshot(snapshot, isActive: false)] }
        return StoredEvent.volume(.volumeDeleted, head)
    }
}
