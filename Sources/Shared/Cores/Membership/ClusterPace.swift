public import GlusterModel

/// How often nodes do what the voters pay for. The more nodes there are, the less often each does
/// it, so that the voters' load stays the same.
public struct ClusterPace: Hashable, Sendable {
    private let peers: Int

    public init(peers: Int) { self.peers = peers }

    /// In a small cluster every node probes every other, and gets each change by itself.
    public var isLarge: Bool { peers > 9 }

    /// Seconds between two probes of the voters by a node that has no member.
    public func probeSeconds(isTroubled: Bool) -> Int { max(1, peers / (isTroubled ? 30 : 10)) }

    /// The store counts as lost on a route that does not answer for this long. Each node that
    /// leaves a busy voter makes another one busy.
    public var patience: Duration { .seconds(min(3, max(1, peers / 300))) }

    /// How long a node waits for the answer to a check-in, and then looks for the store.
    public var checkIn: Duration { .seconds(isCrowded ? 6 : 4) }

    /// Between two searches for the store, after so many that failed. When all nodes have lost it,
    /// their searches must leave the voters time to recover.
    public func search(after failures: Int) -> Duration {
        .milliseconds(min(500 << min(failures, 8), max(500, peers * 10)))
    }

    /// Between two checks of a route that works and that nobody uses. A lease that can't be renewed
    /// ends this wait.
    public var quietCheck: Duration { .seconds(max(15, peers / 20)) }

    /// A voter collects changes for this long before it sends a node its next message.
    public var feed: Duration { .microseconds(min(600_000, peers * 1_000)) }

    /// The part of `period` by which a node's regular messages are put off. If all nodes had theirs
    /// at once, each change would wait behind them. They come in twenty groups, since a voter pays
    /// for each wake-up.
    public func offset(of peer: PeerID, in period: Duration) -> Duration {
        isCrowded ? period * Int(peer.low % 20) / 20 : .zero
    }

    /// A connection to another node is pinged when it is silent, and closed if no answer comes. A
    /// busy voter answers late, and new connections would make it busier.
    public var ping: (after: Duration, timeout: Duration) {
        isCrowded ? (.seconds(30), .seconds(30)) : (.seconds(5), .seconds(2))
    }

    private var isCrowded: Bool { peers > 100 }
}
