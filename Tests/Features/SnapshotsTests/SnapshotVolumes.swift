import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import StoreSchema
import Synchronization

/// A cluster of two nodes with one volume.
final class SnapshotVolumes: QuietCore {
    struct State {
        var volume: Volume
        var records: [String: [UInt8]] = [:]
        var changes: [FeatureChange] = []
        /// The problem that the first node reports for its brick.
        var problem: String?
        /// If set, the bricks are on LVM, in thin pools named vg/pool.
        var poolUse: Double?
        var poolGrowth: PoolGrowth?
        var offline: Set<Int> = []
        var fileSystem = "xfs"
        var schema = 4
        var isMigrating = false
        var isSecondNodeDown = false
        /// The indices of the bricks whose snapshot copies are missing.
        var goneCopies: Set<Int> = []
        var isHealed: Bool? = true
        var members: [UInt64] = [1]
        /// The error code for a lookup of any other volume.
        var lookupFailure = ErrorCode.notFound
        /// A query that the nodes reject, as older versions do.
        var unsupported: String?
    }

    let state: Mutex<State>

    init(_ volumeState: VolumeState = .started, problem: String? = nil) throws {
        let bricks = try (1...2).map { number in
            Brick(
                id: BrickID(high: 0, low: UInt64(number)),
                peer: PeerID(high: 0, low: UInt64(number)),
                path: try BrickPath(validating: "/d/gv0"), index: number - 1)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: 1), name: try VolumeName(validating: "gv0"),
            state: volumeState, generation: 1, bricksCount: 2, digest: "")
        let topology = Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks)
        state = Mutex(
            State(
                volume: Volume(head: head, topology: topology, options: [:]), problem: problem))
    }

    var current: State { state.withLock { $0 } }

    func change(_ body: (inout Volume) -> Void) { state.withLock { body(&$0.volume) } }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        let volume = current.volume
        guard ["\(volume.name)", "\(volume.id)"].contains(name) else {
            throw GD2Error(current.lookupFailure, "there is no volume \(name)")
        }
        return volume
    }
    func volumes() async throws(GD2Error) -> [Volume] { [current.volume] }
    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        Set(current.members.map { PeerID(high: 0, low: $0) })
    }
    func require(_ gate: FeatureGate) async throws(GD2Error) {
        guard gate.schema > current.schema else { return }
        throw GD2Error(.conflict, "\(gate.name) needs schema \(gate.schema)")
    }
    func reportedOnline(of volume: Volume) -> Set<BrickID> {
        let started = volume.topology.bricks.filter(volume.isUp)
        return Set(started.filter { !current.offline.contains($0.index) }.map(\.id))
    }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { "h\(brick.peer.low):\(brick.path)" }

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] { current.records }
    func storeRecords(
        _ changes: [String: [UInt8]?], _ feature: String, of volume: Volume
    ) async throws(GD2Error) {}

    /// Records the change as if all its steps had succeeded.
    func execute(
        _ change: FeatureChange, _ feature: String, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        state.withLock { state in
            state.changes.append(change)
            for (key, value) in change.records { state.records[key] = value }
        }
    }

    func takenNames(_ feature: String) async throws(GD2Error) -> [String: VolumeID] {
        current.records.mapValues { _ in current.volume.id }
    }

    private func offer(_ problem: String?) -> SnapshotSupport {
        guard let use = current.poolUse else {
            var offer = SnapshotSupport(problem: problem)
            offer.isHealed = current.isHealed
            return offer
        }
        let mount = BrickDisk.Mount(directory: "/d", type: current.fileSystem, options: "rw")
        var offer = SnapshotSupport(
            problem: problem, disk: BrickDisk(group: "vg", volume: "b", mount: mount),
            pool: "vg/pool", poolUse: use)
        offer.poolGrowth = current.poolGrowth
        return offer
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        peers.reduce(into: [:]) { answers, peer in
            if peer.low == 2, current.isSecondNodeDown {
                answers[peer] = .failure(GD2Error(.unavailable, "connection timed out"))
                return
            }
            if call.name == current.unsupported {
                answers[peer] = .failure(GD2Error(.conflict, "upgrade it"))
                return
            }
            if let paths = argument as? [String] {
                let gone = Set(current.goneCopies.contains(Int(peer.low) - 1) ? paths : [])
                answers[peer] = (gone as? Answer).map { .success($0) }
                return
            }
            let problem = peer.low == 1 ? current.problem : nil
            let offers = [Int(peer.low) - 1: offer(problem)]
            if let answer = offers as? Answer { answers[peer] = .success(answer) }
            if let answer = current.isMigrating as? Answer { answers[peer] = .success(answer) }
            let index = Int(peer.low) - 1
            let copies = [index: CopyStatus(isThere: !current.goneCopies.contains(index))]
            if let answer = copies as? Answer { answers[peer] = .success(answer) }
        }
    }
}
