import StoreAPI
import VolumeOptions

/// Counts the reachable nodes while server quorum is enforced.
struct ServerCount {
    let supervisor: Supervisor
    /// Returns nil if gd2-store is unreachable, which is not a reason to stop bricks.
    let peers: @Sendable () async -> [PeerState]?

    func run() async throws {
        let host = supervisor.host
        for await _ in await supervisor.changes() {
            var missingSince: Duration?
            while case let options = await supervisor.options, options.enforcesServerQuorum {
                if let peers = await peers() {
                    missingSince = Self.isMet(peers, options) ? nil : missingSince ?? host.now
                    await supervisor.update(
                        missingSince.map { host.now - $0 < Limits.quorumGrace ? .doubtful : .lost }
                            ?? .met)
                }
                try await host.sleep(for: Limits.quorumEvery)
            }
            await supervisor.update(.doubtful)
        }
    }

    static func isMet(_ peers: [PeerState], _ options: ClusterOptions) -> Bool {
        options.hasServerQuorum(
            peers.map { (isVoter: $0.role == .voter, isReachable: $0.isReachable) })
    }
}
