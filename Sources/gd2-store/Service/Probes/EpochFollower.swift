import GlusterModel
import Logging
import StoreAPI

/// Catches up from other nodes' probe responses: the member list while the store is unreachable,
/// and any recovery or move to an external etcd that this node missed.
struct EpochFollower: Sendable {
    let state: StoreState
    let peers: PeerDirectory
    let role: MemberRole
    let stateDirectory: String
    let log: Logger

    func learn(_ reply: Gd2_Node_V1_ProbeReply, from peer: PeerID) async {
        let identity = state.identity
        guard reply.clusterID == identity.cluster.description else { return }
        let epoch = Epoch(reply.epoch)
        if reply.current, epoch >= identity.epoch {
            let members = reply.members.compactMap { member in
                PeerID(member.peerID).map {
                    StoredMembers.Member(
                        id: member.memberID, peer: $0, isLearner: member.learner)
                }
            }
            if !members.isEmpty { peers.learn(members) }
        }
        let isNewEpoch = epoch > identity.epoch
        if !reply.externalStore.isEmpty, reply.externalStore != identity.externalEtcd,
            isNewEpoch || (epoch == identity.epoch && identity.externalEtcd == nil)
        {
            return await follow(etcd: reply.externalStore, epoch, of: peer)
        }
        guard isNewEpoch else { return }
        await follow(epoch, of: peer, isMember: reply.memberID != 0)
    }

    /// Follows a move to an external etcd, or from one external etcd to another.
    private func follow(etcd: String, _ epoch: Epoch, of peer: PeerID) async {
        do {
            log.notice(
                "store was moved to an external etcd",
                metadata: ["epoch": "\(epoch)", "etcd": "\(etcd)", "peer": "\(peer)"])
            var identity = state.identity
            (identity.epoch, identity.externalEtcd) = (epoch, etcd)
            try identity.save(directory: stateDirectory)
            state.identity = identity
            peers.members = StoredMembers(members: [.init(id: 0, peer: peer, isLearner: false)])
            try await role.becomeExternal()
        } catch {
            log.error("failed to switch to the external etcd", metadata: ["error": "\(error)"])
        }
    }

    /// Follows a restore on another node. This node's etcd still has the data from before it.
    private func follow(_ epoch: Epoch, of peer: PeerID, isMember: Bool) async {
        do {
            log.notice(
                "store was recovered on another node",
                metadata: ["epoch": "\(epoch)", "peer": "\(peer)"])
            // Stop the member first, so that a crash cannot leave an outdated member running.
            if isMember { try await role.stop() }
            // Another node may have reported the epoch meanwhile, and be the route to the store
            // now.
            let isFirst = state.advance(to: epoch) {
                guard isMember else { return }
                let recovered = StoredMembers.Member(id: 0, peer: peer, isLearner: false)
                peers.members = StoredMembers(members: [recovered])
            }
            if isFirst { try state.identity.save(directory: stateDirectory) }
        } catch {
            log.error("failed to switch to the recovered store", metadata: ["error": "\(error)"])
        }
    }
}
