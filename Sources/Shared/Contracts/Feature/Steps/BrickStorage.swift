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
