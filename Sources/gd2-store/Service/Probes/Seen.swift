import GlusterModel
import Membership

/// Returns the current time. Tests replace it.
typealias Now = @Sendable () -> ContinuousClock.Instant

/// The probe results for one peer.
struct Seen: Sendable {
    var isReachable = false
    /// When the peer last responded. If it never has, when the probes began to fail.
    var lastSeen: ContinuousClock.Instant?
    var unreachableSince: ContinuousClock.Instant?
    var clockSkew = Duration.zero
    var roundTrip = Duration.zero
    var message = "the node's first health check has not finished yet"
    var version = ""
    var schema = 0
    var epoch = Epoch(0)
    var member: UInt64 = 0
    var memberRuns = false
    /// The member whose data the peer has discarded, or 0.
    var discarded: UInt64 = 0
    var roleDigest = ""
    /// Whether the peer is configured to connect directly to an external etcd.
    var isDirect = false
    /// Nil if the peer's version does not report holdings.
    var inventory: KeyInventory?
    /// The run ID and address of the gd2-store that responded.
    var run = ""
    var address: HostPort?

    init() {}

    /// `skew` is how many seconds the peer's clock is ahead, assuming that the response took half
    /// of `roundTrip`.
    init(
        _ reply: Gd2_Node_V1_ProbeReply, lastSeen: ContinuousClock.Instant, roundTrip: Duration,
        skew: Double
    ) {
        isReachable = true
        self.lastSeen = lastSeen
        self.roundTrip = roundTrip
        message = ""
        // Only the part that a slow network cannot explain counts.
        let certain = max(0, abs(skew) - roundTrip.seconds / 2) * (skew < 0 ? -1 : 1)
        clockSkew = .milliseconds(Int64(certain * 1_000))
        version = reply.version
        schema = Int(reply.schema)
        epoch = Epoch(reply.epoch)
        member = reply.memberID
        memberRuns = reply.memberRuns
        discarded = reply.memberDiscarded
        roleDigest = reply.roleDigest
        isDirect = reply.externalDirect
        inventory = reply.hasInventory ? KeyInventory(reply.inventory) : nil
        run = reply.run
    }

    /// Compares everything except timings.
    func hasState(sameAs other: Seen) -> Bool {
        isReachable == other.isReachable && version == other.version && schema == other.schema
            && epoch == other.epoch && member == other.member && memberRuns == other.memberRuns
            && discarded == other.discarded && roleDigest == other.roleDigest
            && isDirect == other.isDirect && inventory == other.inventory && run == other.run
    }

    var isSlow: Bool { isReachable && roundTrip >= Limits.probe }
    var isQuick: Bool { isReachable && !isSlow }

    /// For a peer that is not probed regularly.
    func going(byLease isAlive: Bool, now: ContinuousClock.Instant) -> Seen {
        var seen = self
        let ended = now - .seconds(Limits.aliveTTLSeconds)
        seen.isReachable = isAlive
        seen.roundTrip = .zero
        seen.lastSeen = isAlive ? now : ended
        seen.unreachableSince = isAlive ? nil : min(unreachableSince ?? ended, ended)
        seen.message = isAlive ? "" : "no recent heartbeat"
        return seen
    }

    /// Records a failed probe.
    mutating func fail(_ why: String, now: ContinuousClock.Instant) {
        isReachable = false
        memberRuns = false
        unreachableSince = unreachableSince ?? now
        // A peer that has never responded gets a grace period, because it may have just joined.
        if lastSeen == nil, unreachable(for: now) >= Limits.neverSeen {
            lastSeen = unreachableSince
        }
        message = why
    }

    func unreachable(for now: ContinuousClock.Instant) -> Duration {
        unreachableSince.map { now - $0 } ?? .zero
    }
}

extension Duration {
    var seconds: Double {
        Double(components.seconds) + Double(components.attoseconds) / 1e18
    }
}
