import GlusterModel
import Membership

/// Tells the time; a test sets it.
typealias Now = @Sendable () -> ContinuousClock.Instant

/// What probes found out about a peer.
struct Seen: Sendable {
    var isReachable = false
    /// When it last answered. For a peer that never did, when the failed probes began.
    var heard: ContinuousClock.Instant?
    var unreachableSince: ContinuousClock.Instant?
    var clockSkew = Duration.zero
    var roundTrip = Duration.zero
    var message = "it was not asked yet"
    var version = ""
    var schema = 0
    var epoch = Epoch(0)
    var member: UInt64 = 0
    var memberRuns = false
    /// A member that its etcd was, whose data it has given up; 0: none.
    var discarded: UInt64 = 0
    var roleDigest = ""
    /// Whether it is configured to speak to an external etcd itself.
    var isDirect = false
    /// Nil: its version does not report them.
    var holdings: Holdings?
    /// Which run of its gd2-store answered, and where.
    var run = ""
    var address: HostPort?

    init() {}

    /// `skew`: how far its clock is ahead, in seconds, if the answer took half of `roundTrip`.
    init(
        _ reply: Gd2_Node_V1_ProbeReply, heard: ContinuousClock.Instant, roundTrip: Duration,
        skew: Double
    ) {
        isReachable = true
        self.heard = heard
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
        holdings = reply.hasHoldings ? Holdings(reply.holdings) : nil
        run = reply.run
    }

    /// Apart from times.
    func says(sameAs other: Seen) -> Bool {
        isReachable == other.isReachable && version == other.version && schema == other.schema
            && epoch == other.epoch && member == other.member && memberRuns == other.memberRuns
            && discarded == other.discarded && roleDigest == other.roleDigest
            && isDirect == other.isDirect && holdings == other.holdings && run == other.run
    }

    var isSlow: Bool { isReachable && roundTrip >= Limits.probe }
    var isQuick: Bool { isReachable && !isSlow }

    /// For a peer that is not probed regularly.
    func going(byLease isAlive: Bool, now: ContinuousClock.Instant) -> Seen {
        var seen = self
        let ended = now - .seconds(Limits.aliveTTLSeconds)
        seen.isReachable = isAlive
        seen.roundTrip = .zero
        seen.heard = isAlive ? now : ended
        seen.unreachableSince = isAlive ? nil : min(unreachableSince ?? ended, ended)
        seen.message = isAlive ? "" : "it has not checked in"
        return seen
    }

    /// A probe had no answer, because of `why`.
    mutating func fail(_ why: String, now: ContinuousClock.Instant) {
        isReachable = false
        memberRuns = false
        unreachableSince = unreachableSince ?? now
        // A peer that never answered counts as silent only after a while: it may just have joined.
        if heard == nil, unreachable(for: now) >= Limits.neverHeard { heard = unreachableSince }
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
