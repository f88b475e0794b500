import StoreAPI
import VolumeOptions

/// Counts the servers that this node reaches, while the cluster enforces their quorum.
struct ServerCount {
    let supervisor: Supervisor
    /// Nil: gd2-store does not answer. That alone stops no brick.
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
        let counted =
            peers.count <= Limits.serversCounted ? peers : peers.filter { $0.role == .voter }
        return counted.isEmpty
            || counted.count(where: \.isReachable) >= options.serverQuorum(of: counted.count)
    }
}
