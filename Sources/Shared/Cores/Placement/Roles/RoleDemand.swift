public import GlusterModel

/// Work on a volume that one of some bricks' nodes has to do.
public struct RoleDemand: Hashable, Sendable {
    /// Roles are planned in this order, so later ones never move earlier ones.
    public enum Tenure: Hashable, Sendable, CaseIterable {
        /// Moving it repeats work, so its feature stores the holder.
        case kept
        case standing
        /// Only when somebody asks.
        case occasional
    }

    /// `full-heal`
    public var kind: String
    public var volume: VolumeID
    /// Tells the volume's roles of one kind apart: `set 2`.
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

/// Who has a role, and why.
public struct RoleChoice: Hashable, Sendable {
    public enum Reason: Hashable, Sendable {
        case kept, spread, onlyChoice, onlyExcluded, nobody
    }

    public var demand: RoleDemand
    /// Healthy bricks, one for each node: the owner, then those that may stand in.
    public var order: [Brick]
    public var reason: Reason

    public var owner: Brick? { order.first }
}
