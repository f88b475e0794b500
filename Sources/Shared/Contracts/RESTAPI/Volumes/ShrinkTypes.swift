/// A request to remove bricks from a volume, or to migrate their files first.
public struct VolShrinkReq: Hashable, Sendable, Codable {
    /// The bricks to remove.
    public var bricks: [BrickReq]
    /// To remove replicas, the number of bricks that each subvolume keeps, including the arbiter.
    public var replica: Int?
    /// Remove whole subvolumes even if they still have files, which the volume then loses. When
    /// removing replicas, discard only the changes of a brick that cannot be examined.
    public var force: Bool?
    /// Unreachable peers to fence, by ID, name or address. The caller guarantees that they serve no
    /// clients until they have seen the change.
    public var fence: [String]?
    /// Remove the bricks even if files will be lost. A dry run lists the loss.
    public var discardData: Bool?

    public init(bricks: [BrickReq]) { self.bricks = bricks }

    enum CodingKeys: String, CodingKey {
        case bricks, replica, force, fence
        case discardData = "discard-data"
    }
}
