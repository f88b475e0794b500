public import GlusterModel

/// Intervals for the activities that load the voters. They grow with the number of nodes, so that
/// the voters' load stays constant.
public struct ClusterPace: Hashable, Sendable {
    private let peers: Int

    public init(peers: Int) { self.peers = peers }

    /// In a small cluster, every node probes every other and receives changes without batching.
    public var isLarge: Bool { peers > 9 }

    /// Seconds between two probes of the voters by a node that has no member.
    public func probeSeconds(isTroubled: Bool) -> Int { max(1, peers / (isTroubled ? 30 : 10)) }

    /// The timeout after which a route to the store counts as lost. It grows with the cluster,
    /// because each node that leaves a busy voter adds load to another.
    public var timeout: Duration { .seconds(min(3, max(1, peers / 300))) }

    /// How long a node waits for a voter that may only be busy. When all nodes reconnect at once,
    /// the queue grows with their number, and a request that times out has wasted its place in it.
    public var slowVoter: Duration { .seconds(isCrowded ? min(20, max(8, peers / 50)) : 4) }

    /// How long a node waits for one voter before it also tries the next. Each attempt can cost a
    /// handshake, but the node must find a voter before the lease of a hung one expires.
    public var nextVoter: Duration { slowVoter / 4 }

    /// The delay before the next search for the store, after `failures` failed ones. When all nodes
    /// have lost the store, their searches must leave the voters time to recover.
    public func search(after failures: Int) -> Duration {
        .milliseconds(min(500 << min(failures, 8), max(500, peers * 10)))
    }

    /// The interval between checks of a healthy, idle route. A failed lease renewal ends the wait.
    public var quietCheck: Duration { .seconds(max(15, peers / 20)) }

    /// A voter collects changes for this long before it sends a node its next message.
    public var feed: Duration { .microseconds(min(600_000, peers * 1_000)) }

    /// The offset within `period` of a node's periodic messages. If all nodes sent theirs at once,
    /// changes would queue behind them. There are only twenty offsets, because each wake-up costs
    /// the voter CPU time.
    public func offset(of peer: PeerID, in period: Duration) -> Duration {
        isCrowded ? period * Int(peer.low % 20) / 20 : .zero
    }

    /// An idle connection to another node is pinged, and closed if the ping times out. A busy voter
    /// responds late, and new connections would add to its load.
    public var ping: (after: Duration, timeout: Duration) {
        isCrowded ? (.seconds(30), .seconds(30)) : (.seconds(5), .seconds(2))
    }

    /// Whether the voters need seconds to serve one request from every node.
    public var isCrowded: Bool { peers > 100 }
}
