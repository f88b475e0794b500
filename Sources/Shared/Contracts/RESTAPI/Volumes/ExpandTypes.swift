/// `POST /v1/volumes/{volume}/expand`. GD2's fields; not in GD2: `fence`.
public struct VolExpandReq: Hashable, Sendable, Codable {
    /// The new bricks, which form sets in their order.
    public var bricks: [BrickReq]?
    /// Copies of the data in each set, where that is to grow; may be left out.
    public var replica: Int?
    /// 1: a set of two copies gets an arbiter. Not in GD2.
    public var arbiter: Int?
    /// What the flags allow, and several bricks of a set on one host.
    public var force: Bool?
    public var flags: [String: Bool]?
    /// As for a replacement (``ReplaceBrickReq``).
    public var fence: [String]?
    /// Above 0: a volume that was created by size grows by so many bytes.
    public var size: UInt64?
    /// With `size`: how many sets it is to have. With no more than now, its bricks grow.
    public var distribute: Int?

    public init(bricks: [BrickReq]) { self.bricks = bricks }
}
