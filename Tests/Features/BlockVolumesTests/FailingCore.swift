import Feature
import GD2Error
import GlusterModel
import NodeTesting

/// A cluster with one volume, in which every query and every read of settings fails.
final class FailingCore: QuietCore {
    let stored: Volume
    let failure: GD2Error

    init(_ failure: GD2Error) throws {
        let brick = Brick(
            id: BrickID(high: 0, low: 0), peer: PeerID(high: 0, low: 1),
            path: try BrickPath(validating: "/b0"), index: 0)
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: .started,
            generation: 1, bricksCount: 1, digest: "")
        stored = Volume(
            head: head, topology: Topology(layout: .distribute, bricks: [brick]), options: [:])
        self.failure = failure
    }

    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID] {
        ["a": stored.id]
    }
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] { throw failure }
    func volume(_ name: String) async throws(GD2Error) -> Volume { stored }
    func volumes() async throws(GD2Error) -> [Volume] { [stored] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func peerName(_ peer: PeerID) -> String { "h1" }
    func place(of brick: Brick) -> String { "h1:/b0" }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        [PeerID(high: 0, low: 1): .failure(failure)]
    }
}
