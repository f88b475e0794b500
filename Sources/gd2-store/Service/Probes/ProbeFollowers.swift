import GlusterModel

/// What this node does when another one's answer to a probe tells it something about itself.
struct ProbeFollowers: Sendable {
    let claim: IdentityKeeper
    let epochs: EpochFollower
    let exit: ClusterExit

    func answered(_ reply: Gd2_Node_V1_ProbeReply, by peer: PeerID) async {
        await epochs.learn(reply, from: peer)
        await claim.check(reply)
    }

    /// `peer` says that this node was removed from the cluster.
    func refused(by peer: PeerID) async { await exit.wasRemoved(accordingTo: peer) }
}
