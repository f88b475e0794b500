import Feature
import GD2Error
import GlusterModel
import NodeTesting
import Placement
import RESTAPI
import StoreSchema
import Synchronization
import Transaction

@testable import FeatureControl
@testable import FeatureModel

/// A fake cluster whose nodes return the scrub reports that a test provides.
final class BitrotVolumes: QuietCore {
    let peers = (1...3).map { PeerID(high: 0, low: $0) }
    private let state: Mutex<[String: Volume]>
    private let reports: [PeerID: Result<ScrubReport, GD2Error>]
    private let closedGates: Set<String>
    private let records = Mutex<[String: [UInt8]]>([:])
    /// The nodes that received a scrub request.
    let scrubbed = Mutex<[PeerID]>([])

    init(
        options: [String: String] = [:], state: VolumeState = .started,
        reports: [Result<ScrubReport, GD2Error>] = [], closedGates: Set<String> = []
    ) throws {
        let bricks = try peers.enumerated().map { index, peer in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: peer,
                path: try BrickPath(validating: "/b"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: 3, digest: "")
        let volume = Volume(
            head: head,
            topology: Topology(layout: .replicate(copies: 3, arbiter: false), bricks: bricks),
            options: options)
        self.state = Mutex(["gv0": volume])
        self.reports = Dictionary(uniqueKeysWithValues: zip(peers, reports))
        self.closedGates = closedGates
    }

    var options: [String: String] { state.withLock { $0["gv0"]?.options ?? [:] } }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        guard let volume = state.withLock({ $0[name] }) else {
            throw GD2Error(.notFound, "there is no volume \(name)")
        }
        return volume
    }

    func volumes() async throws(GD2Error) -> [Volume] { state.withLock { Array($0.values) } }
    func bricks(
        _ places: [BrickReq], of volume: Volume
    ) async throws(GD2Error) -> [Brick] { [] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func check(_ options: [String: String], on volume: Volume) async -> CheckedOptions {
        CheckedOptions()
    }
    func adopt(
        _ volume: Volume, with step: StepName, _ input: JSONValue?, for call: RouteCall
    ) async throws(GD2Error) {}
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }

    func require(_ gate: FeatureGate) async throws(GD2Error) {
        guard !closedGates.contains(gate.name) else {
            throw GD2Error(.conflict, "\(gate.name) needs newer programs: upgrade h2")
        }
    }

    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        state.withLock { volumes in
            for (key, value) in changes { volumes["gv0"]?.options[key] = value }
        }
    }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) {}

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { records.withLock { $0 } }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        records.withLock { for (key, value) in changes { $0[key] = value } }
    }

    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    {
        let demands = try await volumes().flatMap(ScrubSchedule.roles)
        return Dictionary(grouping: RolePlanner().plan(demands) { _, _ in true }) {
            $0.demand.volume
        }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        var answers: [PeerID: Result<Answer, GD2Error>] = [:]
        if Answer.self == Bool.self { scrubbed.withLock { $0 += peers } }
        for peer in peers {
            switch reports[peer] {
            case .success(let report): (report as? Answer).map { answers[peer] = .success($0) }
            case .failure(let error): answers[peer] = .failure(error)
            case nil: (true as? Answer).map { answers[peer] = .success($0) }
            }
        }
        return answers
    }
}
