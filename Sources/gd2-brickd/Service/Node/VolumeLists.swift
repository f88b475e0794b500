import GlusterModel
import StoreMirror

/// The volumes of one view of the store, as the background tasks select them.
struct VolumeLists: Sendable {
    /// The volumes with a brick on this node, or none while glusterd manages the node.
    private(set) var managed: [Volume] = []
    /// The started volumes among `managed`.
    private(set) var started: [Volume] = []
    private(set) var startedInCluster: [Volume] = []

    init(_ cluster: ClusterState, of peer: PeerID) {
        let isManaging = cluster.selfPeer?.isUnderGlusterd != true
        for volume in cluster.volumes.values {
            let isStarted = volume.head.state == .started
            if isStarted { startedInCluster.append(volume) }
            guard isManaging, !volume.bricks(of: peer).isEmpty else { continue }
            managed.append(volume)
            if isStarted { started.append(volume) }
        }
    }
}
