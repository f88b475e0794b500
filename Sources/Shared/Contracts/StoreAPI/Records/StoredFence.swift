public import GlusterModel

/// `txns/fences/<peer>/<volume>`: the volume's topology changed while the node was unreachable,
/// because a user confirmed that the node serves no clients. The node's gd2-brickd removes the
/// record once it has seen the change (docs/internals/store.md).
public struct StoredFence: Hashable, Sendable, Codable {
    public var schema = 1
    public var volume: VolumeID
    /// The volume's name at the time of the change.
    public var name: VolumeName
    /// The minimum generation that the node must have seen.
    public var generation: Int
    /// The user who confirmed, and the job that made the change.
    public var by: String
    public var job: JobID
    /// Unix time of the node that wrote it.
    public var sinceMs: Int64

    public init(
        volume: VolumeID, name: VolumeName, generation: Int, by: String, job: JobID, sinceMs: Int64
    ) {
        self.volume = volume
        self.name = name
        self.generation = generation
        self.by = by
        self.job = job
        self.sinceMs = sinceMs
    }
}
