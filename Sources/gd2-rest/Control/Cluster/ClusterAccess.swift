import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror

/// What most routes need: the store, this node's mirror, its session and the feature gates.
final class ClusterAccess: Sendable {
    let local: LocalStore
    let reader: ClusterReader
    let session: Session
    let gates: FeatureGates
    let changeGate: ChangeGate

    init(local: LocalStore, reader: ClusterReader, session: Session, gates: FeatureGates) {
        self.local = local
        self.reader = reader
        self.session = session
        self.gates = gates
        changeGate = ChangeGate(mirror: local.mirror, clock: local.clock)
    }

    var store: any KeyValueStore { local.store }
    var mirror: StoreMirror { local.mirror }
    var events: EventRecorder { EventRecorder(mirror: mirror, gates: gates) }

    func keys() async throws -> StoreKeys { try await mirror.identity(of: store).keys }

    /// Returns the state to base a change on. It never predates the last restart or the last loss
    /// of the store connection.
    func fresh() async throws -> ClusterState {
        try await local.requireWritable()
        return try current()
    }

    /// Returns the latest known state. Throws if the store has never been reached.
    func current() throws -> ClusterState {
        let state = reader.current
        guard state.identity != nil else {
            throw GD2Error(
                .unavailable,
                "gd2-rest has not connected to the store yet; see systemctl status gd2-store "
                    + "gd2-etcd"
            )
        }
        guard state.selfPeer != nil else {
            throw GD2Error(
                .unavailable,
                "this node is not registered in the store (etcd) yet; "
                    + "see systemctl status gd2-store"
            )
        }
        return state
    }

    func volume(_ name: String, in state: ClusterState) throws -> Volume {
        if let volume = state.volume(named: name) { return volume }
        if let id = VolumeID(name), let volume = state.volumes[id] { return volume }
        if let volume = state.volume(everNamed: name) {
            throw GD2Error(
                .notFound, "volume \(name) was renamed to \(volume.name)",
                fields: [VolumeInfo.renamedField: "\(volume.name)"])
        }
        try state.requireAbsent(volume: name, in: mirror.view)
        throw GD2Error(.notFound, "volume \(name) does not exist; see glustercli volume list")
    }

    func refuseLocked(_ name: VolumeName) async throws {
        if let held = try await ObjectLock.holder(of: "volume/\(name)", store: store) { throw held }
    }

    /// Rejects a change that involves an unreachable node. The node could neither create its bricks
    /// nor roll them back, and the volume name would stay locked until the node returned.
    func checkReachable(_ peers: Set<PeerID>, _ state: ClusterState, _ what: String) async throws {
        guard peers != [state.identity?.peer],
            let probed = await local.peers(certainOf: peers)
        else { return }
        let unreachable = peers.compactMap { peer -> String? in
            // A node that has never been probed may be reachable.
            guard let seen = probed[peer], !seen.isReachable, seen.seenAgo != nil else {
                return nil
            }
            return "\(state.peers[peer]?.name ?? "\(peer)") (\(seen.message))"
        }
        guard unreachable.isEmpty else {
            throw GD2Error(
                .unavailable,
                "\(what): \(unreachable.sorted().joined(separator: ", ")) "
                    + (unreachable.count == 1 ? "is" : "are")
                    + " unreachable; check glustercli peer status, or use other nodes")
        }
    }
}
