/// A request to add bricks (`bricks`) or space (`size`) to a volume.
///
/// Follows GlusterD2, which has no `arbiter` or `fence`.
public struct VolExpandReq: Hashable, Sendable, Codable {
    /// The new bricks, in the order of their subvolumes.
    public var bricks: [BrickReq]?
    /// New number of replicas in each subvolume. If absent or unchanged, subvolumes are added.
    public var replica: Int?
    /// 1 adds an arbiter to each subvolume of two replicas.
    public var arbiter: Int?
    /// Imply all `flags`, allow several bricks of a subvolume on one node, and add replicas even if
    /// the volume is stopped or a brick is offline.
    public var force: Bool?
    /// Overrides for the checks of brick directories, as when creating a volume.
    public var flags: [String: Bool]?
    /// Unreachable peers to fence, by ID, name or address. The caller guarantees that they serve no
    /// clients until they have seen the change.
    public var fence: [String]?
    /// Bytes to add to a volume that was created by size. Cannot be combined with `bricks`.
    public var size: UInt64?
    /// With `size`: new number of subvolumes. Unless it increases, the existing bricks grow.
    public var distribute: Int?

    public init(bricks: [BrickReq]) { self.bricks = bricks }
}
