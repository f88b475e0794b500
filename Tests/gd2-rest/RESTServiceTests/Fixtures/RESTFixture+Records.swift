import GlusterModel
import StoreAPI
import StoreMirror
import StoreTesting
import TestTiming
import Testing

@testable import RESTControl

extension RESTFixture {
    /// Adds a node to the store and waits until gd2-rest sees it.
    func addPeer(
        _ name: String, number: UInt64 = 7, metadata: [String: String] = [:]
    ) async throws {
        var peer = Peer(
            id: PeerID(high: number, low: number), name: name, addresses: [name],
            clientAddresses: ["\(name):24007"])
        peer.metadata = metadata
        let keys = try await store.identity().keys
        try await put([.put(key: keys.peer(peer.id), value: try RecordCoding.encode(peer))])
    }

    func setAlive(_ peer: PeerID) async throws {
        try await put([.put(key: try await store.identity().keys.alive(peer), value: [1])])
    }

    /// Adds a volume with one brick per node. Each brick is reported online on port 49152.
    func addVolume(
        _ name: String, state: VolumeState = .created, bricksOn peers: [PeerID],
        layout: SubvolumeLayout = .distribute
    ) async throws {
        let keys = try await store.identity().keys
        var generator = SystemRandomNumberGenerator()
        let id = VolumeID(using: &generator)
        var (bricks, reports): ([Brick], [StoreAPI.Operation]) = ([], [])
        for (index, peer) in peers.enumerated() {
            let path = try BrickPath(validating: "/bricks/\(name)")
            bricks.append(
                Brick(
                    id: BrickID(using: &generator), peer: peer, path: path, index: index,
                    isArbiter: false))
            let report = VolumeReport(
                volume: id, bootID: "", incarnation: IncarnationID(using: &generator),
                headRevision: 1, converged: true,
                bricks: [
                    BrickReport(
                        index: index, path: "\(path)", phase: .online, pid: 1, port: 49_152)
                ])
            reports.append(
                .put(
                    key: keys.volumeReport(id, by: peer), value: try RecordCoding.encode(report)))
        }
        let topology = Topology(layout: layout, bricks: bricks)
        let head = VolumeHead(
            id: id, name: try VolumeName(validating: name), state: state, generation: 1,
            bricksCount: bricks.count, digest: try TopologyDigest.hex(of: topology))
        try await put(
            reports + [
                .put(
                    key: keys.generationLayout(id, 1),
                    value: try RecordCoding.encode(StoredLayout(topology))),
                .put(
                    key: keys.generationBricks(id, 1, chunk: 0),
                    value: try RecordCoding.encode(StoredBricks(topology.bricks))),
                .put(key: keys.volumeName(head.name), value: Array("\(id)".utf8)),
                .put(key: keys.volumeHead(id), value: try RecordCoding.encode(head)),
                .put(
                    key: keys.volumeOptions(id),
                    value: try RecordCoding.encode(StoredOptions())),
            ])
    }

    /// Waits until gd2-rest detects that the store is unreachable. No view update signals this.
    func untilStale() async throws {
        try await until { mirror.view.freshness != .current }
    }

    /// Waits until gd2-rest detects that the store is in a later epoch than its mirror.
    func untilRecoveryIsKnown() async throws {
        try await until { mirror.view.laterEpoch != nil }
    }

    func put(_ operations: [StoreAPI.Operation]) async throws {
        let written = try await store.txn(if: [], then: operations)
        _ = try await mirror.wait(for: written.revision, timeout: .untilTheTestEnds)
    }
}
