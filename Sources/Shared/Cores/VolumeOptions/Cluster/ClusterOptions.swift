public import GlusterModel

/// The cluster-wide options (`volume set all`), with defaults for those that are not set.
public struct ClusterOptions: Hashable, Sendable {
    public static let multiplexKey = "cluster.brick-multiplex"
    public static let quorumActionKey = "cluster.server-quorum-action"
    public static let quorumTypeKey = "cluster.server-quorum-type"
    public static let defaultAllowKey = "auth.default-allow"
    public static let opVersionKey = "cluster.op-version"
    public static let maxOpVersionKey = "cluster.max-op-version"

    private let set: [String: String]

    public init(_ set: [String: String]) { self.set = set }

    public var isMultiplexed: Bool { isOn(Self.multiplexKey) }

    /// 0 means no limit to glusterd. gd2-pmap follows a limited number of volfiles per process.
    public var bricksPerProcess: Int {
        let count = number("cluster.max-bricks-per-process") ?? 250
        return count == 0 ? Self.bricksPerProcessMax : count
    }

    static let bricksPerProcessMax = 2_000

    /// The `auth.allow` of new volumes.
    public var defaultClients: String? { self.set[Self.defaultAllowKey] }

    public var daemonLogLevel: String? { self.set["cluster.daemon-log-level"] }
    public var logsLocalTime: Bool { isOn("cluster.localtime-logging") }

    /// Options that require a higher op-version are rejected. Nil means no limit.
    public var opVersion: Int? { number(Self.opVersionKey) }

    public var enforcesServerQuorum: Bool { self.set[Self.quorumActionKey] == "stop-bricks" }

    /// Computed as in glusterd (glusterd-server-quorum.c, `glusterd_get_quorum_cluster_counts`).
    public func serverQuorum(of servers: Int) -> Int {
        guard let ratio = set["cluster.server-quorum-ratio"].flatMap(OptionKind.percent) else {
            return servers / 2 + 1
        }
        return Int((Double(servers) * ratio / 100).rounded(.up))
    }

    /// Matches gd2-store's `peersProbedByAll`. In a larger cluster, a node probes only the voters.
    private static let serversCounted = 9

    public func hasServerQuorum(_ nodes: [(isVoter: Bool, isReachable: Bool)]) -> Bool {
        let counted = nodes.count <= Self.serversCounted ? nodes : nodes.filter { $0.isVoter }
        let reachable = counted.count { $0.isReachable }
        return counted.isEmpty || reachable >= serverQuorum(of: counted.count)
    }

    /// Whether the volume's bricks stop on a node that has lost server quorum.
    public func needsServerQuorum(_ volume: Volume) -> Bool {
        enforcesServerQuorum && volume.options[Self.quorumTypeKey] == "server"
    }

    private func isOn(_ key: String) -> Bool { set[key].flatMap(OptionKind.bool) == true }

    private func number(_ key: String) -> Int? {
        set[key].flatMap(OptionKind.integer).map(Int.init)
    }
}
