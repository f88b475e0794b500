public import GlusterModel

/// Work for a volume that must be done by the node of one of `bricks`.
public struct RoleDemand: Hashable, Sendable {
    /// Roles are planned in this order, so later ones never move earlier ones.
    public enum Tenure: Hashable, Sendable, CaseIterable {
        /// Moving it repeats work, so its feature stores the holder.
        case kept
        case standing
        /// Needed only on request.
        case occasional
    }

    /// `full-heal`
    public var kind: String
    public var volume: VolumeID
    /// Distinguishes a volume's roles of the same kind, for example `set 2`.
    public var subject: String
    public var tenure: Tenure
    public var bricks: [Brick]
    /// The index of the brick that has it now.
    public var holder: Int?

    public init(
        _ kind: String, of volume: VolumeID, subject: String, tenure: Tenure, bricks: [Brick],
        holder: Int? = nil
    ) {
        self.kind = kind
        self.volume = volume
        self.subject = subject
        self.tenure = tenure
        self.bricks = bricks
        self.holder = holder
    }
}

/// The node that a role is assigned to, and why.
public struct RoleChoice: Hashable, Sendable {
    public enum Reason: Hashable, Sendable {
        case kept, spread, onlyChoice, onlyExcluded, noCandidate
    }

    public var demand: RoleDemand
    /// Healthy bricks, one for each node: the owner, then those that may stand in.
    public var order: [Brick]
    public var reason: Reason

    public var owner: Brick? { order.first }
}
