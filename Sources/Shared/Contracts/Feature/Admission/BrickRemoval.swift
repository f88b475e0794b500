public import GlusterModel

/// Bricks that are about to leave a volume, permanently or for a while.
public struct BrickRemoval: Hashable, Sendable {
    public enum Kind: Hashable, Sendable {
        /// `remove-brick` of whole sets.
        case wholeSets
        /// `remove-brick` with a lower replica count.
        case fewerCopies
        case replacement
        /// `reset-brick start`, after which the disk is usually wiped.
        case resetStart
        /// `reset-brick commit`, which abandons the brick's files if its directory is empty.
        case resetCommit
        /// Maintenance or a restart. The bricks come back with their files.
        case stop
    }

    /// What the user has agreed to lose.
    public enum AcceptedLoss: Hashable, Sendable {
        case nothing
        /// Whatever is on leaving bricks that cannot be examined.
        case unexamined
        case anything

        public init(discardsData: Bool?, isFailed: Bool? = nil) {
            self = discardsData == true ? .anything : isFailed == true ? .unexamined : .nothing
        }
    }

    public var kind: Kind
    public var volume: Volume
    public var bricks: [Brick]
    public var acceptedLoss: AcceptedLoss

    public init(
        _ kind: Kind, of bricks: [Brick], from volume: Volume,
        accepting acceptedLoss: AcceptedLoss = .nothing
    ) {
        self.kind = kind
        self.volume = volume
        self.bricks = bricks
        self.acceptedLoss = acceptedLoss
    }

    /// The sets that have one of the bricks.
    public var sets: [[Brick]] {
        volume.topology.subvolumes.filter { $0.contains(where: bricks.contains) }.map(Array.init)
    }
}
