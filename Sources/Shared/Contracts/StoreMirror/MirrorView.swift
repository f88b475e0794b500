public import GlusterModel
public import StoreAPI

/// A copy of some prefixes of the store at one revision.
public struct MirrorView: Sendable {
    /// The store that this view came from; nil if no store was ever reached, in any run.
    public var identity: StoreIdentity?
    public var revision: Int64
    public var values: MirroredValues
    /// Whether the watch is open and has caught up and, if not, for how long (CLOCK_BOOTTIME).
    public var freshness: Freshness
    /// The store's current epoch, if it is known to be later than this view's. The recovery may
    /// have rolled back some of this view's contents.
    public internal(set) var laterEpoch: Epoch?
    /// How often the watch was lost in this run before this view.
    public internal(set) var losses = 0
    /// A sequence number of the mirror's contents. Two views with the same number differ at most in
    /// their revision.
    public internal(set) var number: UInt64 = 0
    var recent = RecentChanges()

    public enum Freshness: Sendable, Hashable {
        case current
        /// `age` is the time since the view was last known to be current. It is nil after a
        /// restart, because the clock of an earlier boot is meaningless.
        case stale(age: Duration?)
    }

    public init(
        identity: StoreIdentity? = nil, revision: Int64 = 0,
        values: MirroredValues = MirroredValues(),
        freshness: Freshness = .stale(age: nil)
    ) {
        self.identity = identity
        self.revision = revision
        self.values = values
        self.freshness = freshness
    }

    /// Returns the keys that changed between view `number` of the same mirror and this view, or nil
    /// if any key may have changed.
    public func keysChanged(since number: UInt64) -> [String]? {
        recent.keys(after: number, to: self.number)
    }

    /// False if the store was replaced or rolled back after the view with these values.
    func continues(_ identity: StoreIdentity?, from revision: Int64) -> Bool {
        self.identity == identity && self.revision >= revision
    }

    /// For a state dump.
    public var summary: [String] {
        ["revision \(revision)", "freshness \(freshness)", "watches-lost \(losses)"]
            + (identity.map {
                ["cluster \($0.cluster)", "peer \($0.peer)", "epoch \($0.epoch.number)"]
            } ?? [])
    }
}
