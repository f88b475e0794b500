public import GlusterModel
public import LocalGRPC

/// The properties of a volume in a store snapshot that decide which files its clients would see.
public struct SnapshotVolume: Hashable, Sendable, Codable {
    /// The method of gd2-store that lists the volumes in the snapshot with a name or path.
    public static let method = LocalMethod<String, [SnapshotVolume]>(
        "gd2.store.v1.Snapshots/Volumes")

    public var id: VolumeID
    public var generation: Int
    public var volfileName: VolumeName
    public var bricks: [BrickID]
    public var isSharded: Bool
    /// Nil if gd2-store is older.
    public var accessRules: AccessRules?

    public init(_ volume: Volume) {
        id = volume.id
        generation = volume.head.generation
        volfileName = volume.head.volfileName
        bricks = volume.topology.allBricks.map(\.id)
        isSharded = volume.options["features.shard"] == "on"
        accessRules = volume.accessRules
    }
}
