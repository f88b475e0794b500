public import RESTAPI

/// A request to activate or deactivate a snapshot.
public struct SnapActivateReq: Hashable, Sendable, Codable {
    /// If the snapshot is already active, start its offline bricks. Ignored when deactivating.
    public var force: Bool?

    public init(force: Bool?) {
        self.force = force
    }
}

/// The runtime status of a snapshot.
///
/// Follows GlusterD2.
public struct SnapStatus: Hashable, Sendable, Codable {
    /// Name of the volume that the snapshot was taken of.
    public var volume: String
    /// Name of the snapshot.
    public var name: String
    /// ID of the snapshot.
    public var id: String
    /// The status of each brick copy.
    public var bricks: [SnapBrickStatus] = []

    public init(volume: String, name: String, id: String) {
        self.volume = volume
        self.name = name
        self.id = id
    }

    enum CodingKeys: String, CodingKey {
        case id
        case volume = "parentname"
        case name = "snaps"
        case bricks = "snapbrickstatus"
    }
}

/// The status of one brick copy of a snapshot.
public struct SnapBrickStatus: Hashable, Sendable, Codable {
    /// The copy and the process that serves it. Its port and file system are not reported.
    public var brick: BrickStatus
    /// The LVM thin volume that holds the copy. Absent on btrfs and ZFS.
    public var disk: SnapDisk?

    public init(brick: BrickStatus, disk: SnapDisk?) {
        self.brick = brick
        self.disk = disk
    }

    enum CodingKeys: String, CodingKey {
        case brick
        case disk = "lvs-data"
    }
}

/// The LVM thin volume that holds a brick copy of a snapshot.
public struct SnapDisk: Hashable, Sendable, Codable {
    /// Name of the volume group.
    public var group: String
    /// Name of the thin pool.
    public var pool: String
    /// Size of the thin volume in bytes, as a decimal string.
    public var size: String
    /// Usage of the thin volume, in percent. Absent unless the snapshot is active.
    public var dataPercent: Double?

    public init(group: String, pool: String, size: String, dataPercent: Double?) {
        self.group = group
        self.pool = pool
        self.size = size
        self.dataPercent = dataPercent
    }

    enum CodingKeys: String, CodingKey {
        case group = "vgname"
        case pool = "pool-lv"
        case size = "lvsize"
        case dataPercent = "datapercentage"
    }
}
