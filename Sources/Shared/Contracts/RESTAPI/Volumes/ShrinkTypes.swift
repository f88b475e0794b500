/// Body of `POST /v1/volumes/{volume}/shrink` and `…/shrink/start`. Not in GD2.
public struct VolShrinkReq: Hashable, Sendable, Codable {
    /// The bricks to remove.
    public var bricks: [BrickReq]
    /// Bricks that each set is to have, arbiter included, to keep fewer copies.
    public var replica: Int?
    /// Also bricks that still have files, which are lost to the volume.
    public var force: Bool?
    /// As for a replacement (``ReplaceBrickReq``).
    public var fence: [String]?
    /// Remove the bricks even if files are known to be lost. A dry run lists the loss.
    public var discardData: Bool?

    public init(bricks: [BrickReq]) { self.bricks = bricks }

    enum CodingKeys: String, CodingKey {
        case bricks, replica, force, fence
        case discardData = "discard-data"
    }
}
