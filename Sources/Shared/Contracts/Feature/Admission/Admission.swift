public import GD2Error
public import GlusterModel

/// A feature's check of changes to volumes. A change must pass all of them, also in a dry run.
/// A refusal that depends only on the store belongs in ``Dependents``.
public protocol Admission: Sendable {
    /// Throws if the change is refused. Otherwise returns one sentence for each loss of data that
    /// the change causes and that the request has accepted.
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String]
}

public enum VolumeChange: Hashable, Sendable {
    case brickRemoval(BrickRemoval)
    /// Each set of the volume gets more replicas.
    case moreCopies(Volume)
    case moreSets(Volume)
    /// `after` holds the options that the volume would have after a set or reset.
    case options(Volume, after: [String: String])
    /// The node enters maintenance, even if it has no bricks.
    case maintenance(PeerID)
}
