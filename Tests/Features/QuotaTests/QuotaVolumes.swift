import BrickFormat
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Synchronization

@testable import FeatureModel

/// A volume whose first node is unreachable and whose second node has the test's directories.
final class QuotaVolumes: QuietCore, QuietNode {
    struct State {
        var volume: Volume
        var records: [String: [UInt8]] = [:]
        /// The limits that were last sent to the bricks.
        var applied: [String: QuotaLimits] = [:]
        /// The objects of the reported losses.
        var lost: [String] = []
    }

    let state: Mutex<State>
    /// Keyed by path.
    let gfids: [String: String]
    let problem: String?

    init(
        options: [String: String] = ["features.quota": "on", "features.inode-quota": "on"],
        state: VolumeState = .started,
        gfids: [String: String] = ["/home": "id-home"], problem: String? = nil
    ) throws {
        let bricks = try (1...2).map { number in
            Brick(
                id: BrickID(high: 0, low: UInt64(number)),
                peer: PeerID(high: 0, low: UInt64(number)),
                path: try BrickPath(validating: "/b"), index: number - 1)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"), state: state,
            generation: 1, bricksCount: 2, digest: "")
        let topology = Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks)
        self.state = Mutex(
            State(volume: Volume(head: head, topology: topology, options: options)))
        self.gfids = gfids
        self.problem = problem
    }

    var current: State { state.withLock { $0 } }

    /// Both fakes have a default, so the choice must be explicit.
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] { [:] }

    func limits(_ gfid: String) throws -> QuotaLimits? {
        try current.records[gfid].map {
            try JSONDecoder().decode(QuotaLimits.self, from: Data($0))
        }
    }

    /// Writes `limits` directly to the fake store.
    func keep(_ limits: QuotaLimits, _ gfid: String) throws {
        let record = Array(try JSONEncoder().encode(limits))
        state.withLock { $0.records[gfid] = record }
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume { current.volume }
    func volumes() async throws(GD2Error) -> [Volume] { [current.volume] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { [] }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }

    func reportLosses(in plan: DryRunInfo, of volume: Volume?) async {
        state.withLock { $0.lost += plan.losses.map(\.object) }
    }

    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        state.withLock { state in
            for (key, value) in changes { state.volume.options[key] = value }
        }
    }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) {
        state.withLock { $0.volume.head.tasks = [kind: task] }
    }

    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    {
        current.records
    }

    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        state.withLock { state in
            for (key, value) in changes { state.records[key] = value }
        }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        peers.reduce(into: [:]) { answers, peer in
            guard peer.low == 2, let answer = answer(to: argument) as? Answer else {
                answers[peer] = .failure(GD2Error(.unavailable, "it does not answer"))
                return
            }
            answers[peer] = .success(answer)
        }
    }

    private func answer(to argument: Any) -> Any? {
        switch argument {
        case let place as LimitCalls.Place: return gfids[place.path] ?? ""
        case let scan as LimitCalls.Scan:
            var page = LimitCalls.ScanPage(next: scan.start + LimitCalls.Scan.buckets / 2)
            if scan.start > 0 { page.limits = current.applied }
            return page
        case let spec as LimitCalls.Spec:
            if let problem { return spec.limits.mapValues { _ in problem } }
            state.withLock { $0.applied = spec.limits }
            return [String: String]()
        case let requests as LimitCalls.Directories:
            return requests.gfids.reduce(into: [String: LimitCalls.Usage]()) {
                $0[$1] = LimitCalls.Usage(path: "/new", size: 900, files: 5, directories: 2)
            }
        default: return nil
        }
    }
}
