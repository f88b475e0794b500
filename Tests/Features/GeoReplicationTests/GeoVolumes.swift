import Feature
import FeatureAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import NodeTesting
import Placement
import Synchronization

@testable import FeatureControl
@testable import FeatureModel

/// A volume on two nodes, and the volume `copy` on a remote site.
final class GeoVolumes: QuietCore {
    struct State {
        var volume: Volume
        var records: [String: [UInt8]] = [:]
        var options: [String: String?] = [:]
        var workers: [GeoCalls.WorkerLine] = []
        /// The error that the remote site returns to the second node.
        var refusal: String?
        /// The entries in the root directory of the remote volume.
        var remoteFiles: [String] = []
        var events: [String] = []
        var queries: [String] = []
        var freeBytes: UInt64 = 1 << 40
        var isRemoteStarted = true
        var mountError: String?
        var filled: Set<Int> = [0, 1, 2, 3]
        /// The online bricks, and those with all changelogs. If nil, no workers are assigned.
        var candidates: (online: Set<Int>, complete: Set<Int>)?
    }

    let state: Mutex<State>
    static let remoteID = "bf2891e9-78b2-4235-aa1b-bb3307b9cb3b"

    /// Two replica 2 sets. Each node has the bricks /d/1 and /d/2.
    static func volume(_ sessions: [GeoSession] = []) throws -> Volume {
        let bricks = try (0..<4).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)),
                peer: PeerID(high: 0, low: UInt64(index % 2 + 1)),
                path: try BrickPath(validating: "/d/\(index / 2 + 1)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
            state: .started, generation: 1, bricksCount: 4, digest: "")
        var volume = Volume(
            head: head,
            topology: Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks),
            options: [:])
        var all = GeoSessions()
        all.all = sessions
        volume.head.tasks = [GeoSessions.kind: try all.task(for: volume, now: .now)]
        return volume
    }

    static func session(_ state: GeorepSession.State = .started) -> GeoSession {
        var session = GeoSession(
            user: "root", volume: "copy", volumeID: remoteID, hosts: ["far1", "far2"])
        session.state = state
        return session
    }

    init(_ sessions: [GeoSession] = []) throws {
        state = Mutex(State(volume: try Self.volume(sessions)))
    }

    var current: State { state.withLock { $0 } }

    func volume(_ name: String) async throws(GD2Error) -> Volume { current.volume }
    func volumes() async throws(GD2Error) -> [Volume] { [current.volume] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        [PeerID(high: 0, low: 1), PeerID(high: 0, low: 2)]
    }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }

    func setOptions(
        _ changes: [String: String?], of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) { state.withLock { $0.options.merge(changes) { $1 } } }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        for call: RouteCall
    ) async throws(GD2Error) {
        state.withLock {
            $0.volume.head.tasks?[kind] = task
            $0.events += events.map(\.name)
        }
    }

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { current.records }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {
        state.withLock { state in for (key, value) in changes { state.records[key] = value } }
    }

    func roles(_ kind: String, with next: Volume?) async throws(GD2Error) -> [VolumeID:
        [RoleChoice]]
    {
        guard let next, current.candidates != nil else { return [:] }
        return [next.id: RolePlanner().plan(ActiveWorkers.roles(of: next)) { _, _ in true }]
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        state.withLock { $0.queries.append(call.name) }
        if call.name == GeoCalls.filled.name, let indices = current.filled as? Answer {
            return peers.reduce(into: [:]) { $0[$1] = .success(indices) }
        }
        if let (online, complete) = current.candidates,
            let answer = online as? Answer ?? [Self.remoteID: complete] as? Answer
        {
            return peers.reduce(into: [:]) { $0[$1] = .success(answer) }
        }
        if call.name == GeoCalls.contents.name, let why = current.mountError {
            return peers.reduce(into: [:]) { $0[$1] = .failure(GD2Error(.unavailable, why)) }
        }
        if call.name == GeoCalls.contents.name,
            let names = current.remoteFiles as? Answer
        {
            return peers.reduce(into: [:]) { $0[$1] = .success(names) }
        }
        return peers.reduce(into: [:]) { answers, peer in
            var site = RemoteVolume(
                "Volume ID: \(Self.remoteID)\nStatus: Started\nBrick1: far1:/b\nBrick2: far2:/b")
            site?.isStarted = current.isRemoteStarted
            let known: [Any?] = [
                site, GeoKeyPair(secret: "s", open: "ssh-ed25519 AAAA gv0"), true,
                current.workers,
                GeoCalls.Space(usedBytes: 1 << 30, freeBytes: current.freeBytes),
            ]
            if peer.low == 2, Answer.self == RemoteVolume.self, let why = current.refusal {
                answers[peer] = .failure(GD2Error(.unavailable, why))
            } else if let answer = known.lazy.compactMap({ $0 as? Answer }).first {
                answers[peer] = .success(answer)
            }
        }
    }
}
