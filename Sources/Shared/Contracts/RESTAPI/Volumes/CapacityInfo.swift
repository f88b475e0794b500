/// The space that is left for volumes by size.
public struct CapacityInfo: Hashable, Sendable, Codable {
    /// Usable bytes that new volumes can have in total. This is an upper bound: it ignores zones,
    /// unreachable nodes and the space that snapshots use.
    public var available: UInt64
    /// Number of nodes that have a matching device, even a full or disabled one.
    public var nodes: Int

    public init(available: UInt64, nodes: Int) {
        self.available = available
        self.nodes = nodes
    }
}
