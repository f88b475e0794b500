import GlusterModel
import Logging
import StoreAPI
import Synchronization

/// Removes this node from its cluster.
final class ClusterExit: Sendable {
    private let state: StoreState
    private let peers: PeerDirectory
    private let role: MemberRole
    private let restart: Restarter
    private let stateDirectory: String
    private let log: Logger
    private let hasLeft = Mutex(false)

    init(
        state: StoreState, peers: PeerDirectory, role: MemberRole, restart: Restarter,
        stateDirectory: String, log: Logger
    ) {
        self.state = state
        self.peers = peers
        self.role = role
        self.restart = restart
        self.stateDirectory = stateDirectory
        self.log = log
    }

    /// Handles a report from `peer` that this node was removed. The report is trusted if `peer` is
    /// a member or this node's view is stale.
    func wasRemoved(accordingTo peer: PeerID) async {
        guard !peers.members.members.isEmpty, peers.isMember(peer) || !peers.isCurrent else {
            return
        }
        do { try await leave() } catch {
            log.error("failed to leave the cluster", metadata: ["error": "\(error)"])
        }
    }

    /// After the restart, the node is in a new single-node cluster and keeps its peer ID.
    func leave() async throws {
        try await role.stop()
        // Several nodes may report the removal at once.
        try hasLeft.withLock { hasLeft in
            guard !hasLeft else { return }
            log.notice(
                "removed from the cluster", metadata: ["cluster": "\(state.identity.cluster)"])
            var identity = NodeIdentity.founding(peers.own)
            identity.left = state.identity.cluster
            try identity.save(directory: stateDirectory)
            hasLeft = true
        }
        restart.soon()
    }
}
