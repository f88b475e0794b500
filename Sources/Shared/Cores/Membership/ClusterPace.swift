/// How often nodes do what the voters pay for. The more nodes there are, the less often each does
/// it, so that the voters' load stays the same.
public struct ClusterPace: Hashable, Sendable {
    private let peers: Int

    public init(peers: Int) { self.peers = peers }

    /// In a small cluster every node probes every other, and gets each change by itself.
    public var isLarge: Bool { peers > 9 }

    /// Seconds between two probes of the voters by a node that has no member.
    public func probeSeconds(isTroubled: Bool) -> Int { max(1, peers / (isTroubled ? 200 : 20)) }

    /// The store counts as lost on a route that does not answer for this long. Each node that
    /// leaves a busy voter makes another one busy.
    public var patience: Duration { .seconds(min(3, max(1, peers / 300))) }

    /// Between two searches for the store, while it is lost.
    public var search: Duration { .milliseconds(max(500, peers * 2)) }

    /// Between two checks of a route that works and that nobody uses. A lease that can't be renewed
    /// ends this wait.
    public var quietCheck: Duration { .seconds(max(5, peers / 20)) }

    /// A voter collects changes for this long before it sends a node its next message.
    public var feed: Duration { .microseconds(min(700_000, peers * 1_000)) }

    /// A connection to another node that is silent for this long is pinged.
    public var ping: Duration { .seconds(max(5, peers / 30)) }
}
