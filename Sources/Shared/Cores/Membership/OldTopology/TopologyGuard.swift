public import GlusterModel

/// Decides whether a client may get a volume's topology while this node's view of the store isn't
/// current (docs/internals/store.md): only if it can't have changed, the view was
/// current a moment ago, or a node with bricks of the volume has just confirmed it and no node
/// reports a newer one.
public struct TopologyGuard: Sendable {
    /// Whether this node's view is known to be up to date.
    public enum Freshness: Hashable, Sendable {
        case current
        /// `age` is the time since the view was last current; nil if it never was in this run.
        case stale(age: Duration?)
    }

    public enum Verdict: Hashable, Sendable {
        case serve
        /// Query these nodes, then always call ``answered(_:by:now:)``.
        case ask([PeerID])
        /// A query is in progress or has just finished.
        case wait
    }

    private struct Record {
        var confirmed: (topology: ViewedTopology, until: Duration)?
        var isAsking = false
        var askAgainAt: Duration?
        /// Each node's last response; nil if it did not respond.
        var answers: [PeerID: KnownGeneration?] = [:]
        var isReported = false
    }

    private var records: [VolumeID: Record] = [:]

    public init() {}

    /// Whether ``decide(on:freshness:now:)`` would return `serve`.
    public func allows(
        _ topology: ViewedTopology, freshness: Freshness, now: Duration
    ) -> Bool {
        switch freshness {
        case .current: return true
        case .stale(let age?) where age <= TopologyLimits.grace: return true
        case .stale: break
        }
        guard topology.canHaveMoved else { return true }
        guard let known = records[topology.volume]?.confirmed else { return false }
        return known.topology == topology && now < known.until
    }

    public mutating func decide(
        on topology: ViewedTopology, freshness: Freshness, now: Duration
    ) -> Verdict {
        if allows(topology, freshness: freshness, now: now) { return .serve }
        var record = records[topology.volume] ?? Record()
        if record.isAsking { return .wait }
        if let next = record.askAgainAt, now < next { return .wait }
        record.isAsking = true
        records[topology.volume] = record
        return .ask(topology.peersToQuery)
    }

    /// Records the responses to the queries from ``decide(on:freshness:now:)``. One confirmation is
    /// enough, but one contradiction overrides all confirmations.
    public mutating func answered(
        _ topology: ViewedTopology, by answers: [PeerID: KnownGeneration?], now: Duration
    ) {
        var record = records[topology.volume] ?? Record()
        record.isAsking = false
        record.askAgainAt = now + TopologyLimits.askEvery
        record.answers = answers
        let findings = answers.compactMapValues { $0.map(topology.compared) }
        let isConfirmed =
            findings.contains { $0.key != topology.own && $0.value == .confirmed }
            && !findings.values.contains(.contradicted)
        record.confirmed = isConfirmed ? (topology, now + TopologyLimits.confirmationKept) : nil
        if isConfirmed { record.isReported = false }
        records[topology.volume] = record
    }

    /// Records that a client was refused. Returns the nodes' responses for the first refusal since
    /// the volume was last served, and nil for later ones.
    public mutating func refused(
        _ topology: ViewedTopology
    ) -> [PeerID: KnownGeneration?]? {
        guard records[topology.volume]?.isReported != true else { return nil }
        records[topology.volume, default: Record()].isReported = true
        return records[topology.volume]?.answers ?? [:]
    }

    /// Discards all records, which are obsolete once the view is current.
    public mutating func viewIsCurrent() { records = [:] }
}
