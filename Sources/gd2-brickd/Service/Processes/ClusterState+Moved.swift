import GlusterModel
import StoreAPI
import StoreMirror

extension ClusterState {
    /// Whether the volume's topology could have changed without involving this node.
    func canHaveMoved(_ volume: Volume) -> Bool {
        peers.count > 1 && volume.topology.allBricks.contains { $0.peer != identity?.peer }
    }

    /// Whether this node would start bricks that a newer view may no longer contain.
    var mayHaveMovedBricks: Bool {
        volumes.values.contains { volume in
            volume.head.state == .started && canHaveMoved(volume)
                && volume.topology.allBricks.contains { $0.peer == identity?.peer }
        }
    }
}
