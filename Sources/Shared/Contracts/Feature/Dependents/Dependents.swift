public import GD2Error
public import GlusterModel
public import RESTAPI

/// Lists what a feature has attached to volumes, nodes and devices.
///
/// The lists come from the store, so that they work while nodes are down. A check that needs the
/// nodes' current state, or the details of a request, is an ``Admission``. A list is empty while
/// the feature's gate is closed, and throws if the feature's records cannot be read.
public protocol Dependents: Sendable {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent]
    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent]
    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    /// The ways in which the feature exposes the volume's files, or copies of them.
    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo]
}

/// A device, and the bricks of volumes that are on it.
public struct DeviceUse: Hashable, Sendable {
    public var node: PeerID
    /// The path that was given to `device add`.
    public var path: String
    public var bricks: Set<BrickID>

    public init(node: PeerID, path: String, bricks: Set<BrickID>) {
        self.node = node
        self.path = path
        self.bricks = bricks
    }
}

/// A change whose effects on dependents belong in its plan (``VolumeCore/effects(of:)``).
public enum PlannedChange: Hashable, Sendable {
    case volume(Volume, VolumeChangeKind)
    case node(PeerID, NodeChangeKind)
    case device(DeviceUse, DeviceChangeKind)
}
