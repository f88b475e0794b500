import GlusterModel

/// Acts on probe responses that contain information about this node.
struct ProbeFollowers: Sendable {
    let claim: IdentityController
    let epochs: EpochFollower
    let exit: ClusterExit

    func answered(_ reply: Gd2_Node_V1_ProbeReply, by peer: PeerID) async {
        await epochs.learn(reply, from: peer)
        await claim.check(reply)
    }

    /// Handles a report from `peer` that this node was removed from the cluster.
    func refused(by peer: PeerID) async { await exit.wasRemoved(accordingTo: peer) }
}
