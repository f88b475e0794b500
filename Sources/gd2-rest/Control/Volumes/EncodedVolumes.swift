import GlusterModel
import NIOCore
import RESTAPI
import StoreAPI
import StoreMirror
import Synchronization

/// Caches each volume's JSON until the volume changes, because encoding costs far more than
/// sending.
final class EncodedVolumes: Sendable {
    private struct Encoded {
        var volume: Volume
        var json: ByteBuffer
    }

    private struct State {
        var identity: StoreIdentity?
        var peers: [PeerID: Peer] = [:]
        var volumes: [VolumeID: Encoded] = [:]
        var list: (revision: Int64, json: ByteBuffer)?
    }

    private let state = Mutex(State())

    func info(_ volume: Volume, in cluster: ClusterState) throws -> Reply<VolumeInfo> {
        Reply(body: .json(try state.withLock { try Self.json(volume, cluster, &$0) }))
    }

    /// Returns the volumes that match `wanted`, sorted by name.
    func list(_ cluster: ClusterState, _ page: Page, _ wanted: (Volume) -> Bool) throws -> Reply<
        [VolumeInfo]
    > {
        let isShort = cluster.volumes.count <= Limits.volumesSentInOneGo
        if page.isWhole, isShort, cluster.volumes.values.allSatisfy(wanted) {
            return Reply(body: .json(try state.withLock { try Self.list(cluster, &$0) }))
        }
        var page = page
        let all = cluster.volumes.values.filter(wanted).sorted { $0.name < $1.name }
        let volumes = page.take(all) { "\($0.name)" }
        if volumes.count > Limits.volumesSentInOneGo {
            return page.reply(.jsonParts(stream(volumes, cluster)))
        }
        return page.reply(.json(try state.withLock { try Self.list(volumes, cluster, &$0) }))
    }

    /// Sends the list in parts, so that the client receives data early and other requests run in
    /// between.
    private func stream(_ volumes: [Volume], _ cluster: ClusterState) -> RouteResponse.Producer {
        state.withLock { $0.volumes = $0.volumes.filter { cluster.volumes[$0.key] != nil } }
        return { write in
            for start in stride(from: 0, to: volumes.count, by: Limits.volumesSentInOneGo) {
                var part = ByteBuffer()
                for index in volumes.indices.dropFirst(start).prefix(Limits.volumesSentInOneGo) {
                    part.writeString(index == 0 ? "[" : ",")
                    part.writeImmutableBuffer(
                        try self.state.withLock { try Self.json(volumes[index], cluster, &$0) })
                }
                try await write(part)
                await Task.yield()
            }
            try await write(ByteBuffer(string: "]"))
        }
    }

    private static func list(_ cluster: ClusterState, _ state: inout State) throws -> ByteBuffer {
        forget(cluster, &state)
        if let (revision, json) = state.list, revision == cluster.revision { return json }
        let list = try list(Array(cluster.volumes.values), cluster, &state)
        state.list = (cluster.revision, list)
        state.volumes = state.volumes.filter { cluster.volumes[$0.key] != nil }
        return list
    }

    private static func list(
        _ volumes: [Volume], _ cluster: ClusterState, _ state: inout State
    ) throws -> ByteBuffer {
        var list = ByteBuffer(string: "[")
        for volume in volumes.sorted(by: { $0.name < $1.name }) {
            if list.readableBytes > 1 { list.writeString(",") }
            list.writeImmutableBuffer(try json(volume, cluster, &state))
        }
        list.writeString("]")
        return list
    }

    private static func json(
        _ volume: Volume, _ cluster: ClusterState, _ state: inout State
    ) throws -> ByteBuffer {
        forget(cluster, &state)
        if let known = state.volumes[volume.id], known.volume == volume { return known.json }
        let json = try ByteBuffer(json: VolumePresenter(state: cluster).info(volume))
        state.volumes[volume.id] = Encoded(volume: volume, json: json)
        return json
    }

    /// Clears the cache if the store's identity or the nodes have changed.
    private static func forget(_ cluster: ClusterState, _ state: inout State) {
        guard state.identity != cluster.identity || state.peers != cluster.peers else { return }
        state = State(identity: cluster.identity, peers: cluster.peers)
    }
}
