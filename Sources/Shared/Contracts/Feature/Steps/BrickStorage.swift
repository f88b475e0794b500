public import GD2Error
public import GlusterModel
public import RESTAPI

/// A change for which gd2 chooses the brick placement.
public enum SpaceRequest: Sendable {
    case create(VolCreateReq)
    case grow(Volume, VolExpandReq)
    case replace(Brick, Volume, ReplaceBrickReq)
    /// An additional brick for a distribute volume, placed where a replacement would be.
    case succeed(Brick, Volume, ReplaceBrickReq)
}

/// The placement computed for a ``SpaceRequest``.
public struct SpacePlan: Sendable {
    /// The volume's bricks afterwards.
    public var topology: Topology
    /// For ``BrickStorage/make(_:_:on:)``.
    public var input: JSONValue?
    /// Explanations of the placement, for dry runs.
    public var notes: [String]
    /// The bricks that would be deleted from the trash to free space, for dry runs.
    public var losses: [PendingChange] = []

    public init(_ topology: Topology, input: JSONValue?, notes: [String]) {
        self.topology = topology
        self.input = input
        self.notes = notes
    }
}

/// Creates and removes the space of bricks that have a ``BrickSpace``. Each call may be repeated,
/// even after a partial run.
public protocol BrickStorage: Sendable {
    /// Creates the space and the brick's directory.
    func make(_ brick: Brick, _ input: JSONValue?, on node: any NodeTools) async throws(GD2Error)
    func grow(_ brick: Brick, on node: any NodeTools) async throws(GD2Error)
    /// Returns how many more free bytes the device needs to hold the brick, or 0 if unknown.
    func shortage(for brick: Brick, on node: any NodeTools) async -> UInt64
    /// Unmounts the brick and keeps its files.
    func close(_ brick: Brick, on node: any NodeTools) async throws(GD2Error)
    func remove(_ brick: Brick, on node: any NodeTools) async throws(GD2Error)
}

/// Decides which bricks in a device's trash are deleted for a new brick. The plan and the node
/// both use these rules.
public enum TrashEviction {
    /// Returns how many more free bytes a device needs for a new brick.
    public static func shortage(grossBytes: UInt64, freeBytes: UInt64) -> UInt64 {
        // Bricks are sparse. The trash sweeper frees more space as this brick fills.
        let needed = min(grossBytes, 1 << 30)
        return needed - min(needed, freeBytes)
    }

    /// Returns the shortest prefix of `bricks` that takes up `bytes`, including overhead.
    public static func first(of bricks: [Brick], freeing bytes: UInt64) -> [Brick] {
        var (missing, chosen) = (bytes, [Brick]())
        for brick in bricks where missing > 0 {
            chosen.append(brick)
            missing -= min(missing, brick.space?.grossBytes ?? 0)
        }
        return chosen
    }
}
