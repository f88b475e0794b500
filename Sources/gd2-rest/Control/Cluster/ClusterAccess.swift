import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror

/// The store, this node's view of it, its session and the feature gates. Most routes need no more.
final class ClusterAccess: Sendable {
    let local: LocalStore
    let reader: ClusterReader
    let session: Session
    let gates: FeatureGates

    init(local: LocalStore, reader: ClusterReader, session: Session, gates: FeatureGates) {
        self.local = local
        self.reader = reader
        self.session = session
        self.gates = gates
    }

    var store: any KeyValueStore { local.store }
    var mirror: StoreMirror { local.mirror }
    var events: EventRecorder { EventRecorder(mirror: mirror, gates: gates) }

    func keys() async throws -> StoreKeys { try await mirror.identity(of: store).keys }

    /// The state that a change is made from: never one of before the last restart, or of before the
    /// store was lost.
    func fresh() async throws -> ClusterState {
        try await local.requireWritable()
        return try current()
    }

    /// The newest state; throws while the store was never reached.
    func current() throws -> ClusterState {
        let state = reader.current
        guard state.identity != nil else {
            throw GD2Error(
                .unavailable,
                "gd2-rest has not reached the store yet: see systemctl status gd2-store gd2-etcd"
            )
        }
        guard state.selfPeer != nil else {
            throw GD2Error(
                .unavailable, "this node is not registered yet: see systemctl status gd2-store")
        }
        return state
    }

    func volume(_ name: String, in state: ClusterState) throws -> Volume {
        if let volume = state.volume(named: name) { return volume }
        if let id = VolumeID(name), let volume = state.volumes[id] { return volume }
        if let volume = state.volume(everNamed: name) {
            throw GD2Error(.notFound, "volume \(name) is now called \(volume.name)")
        }
        try state.requireAbsent(volume: name, in: mirror.view)
        throw GD2Error(.notFound, "there is no volume \(name): see glustercli volume list")
    }

    func refuseLocked(_ name: VolumeName) async throws {
        if let held = try await ObjectLock.holder(of: "volume/\(name)", store: store) { throw held }
    }

    /// Nothing is begun with a node that is known not to answer: it could neither make its bricks
    /// nor undo them, and the name would stay locked until it is back.
    func checkReachable(_ peers: Set<PeerID>, _ state: ClusterState, _ what: String) async throws {
        guard peers != [state.identity?.peer],
            let probed = await local.peers(certainOf: peers)
        else { return }
        let silent = peers.compactMap { peer -> String? in
            // One that was never asked may answer.
            guard let seen = probed[peer], !seen.isReachable, seen.heardAgo != nil else {
                return nil
            }
            return "\(state.peers[peer]?.name ?? "\(peer)") (\(seen.message))"
        }
        guard silent.isEmpty else {
            throw GD2Error(
                .unavailable,
                "\(what): \(silent.sorted().joined(separator: ", ")) "
                    + "does not answer: start it (glustercli peer status), or use other peers")
        }
    }
}
