public import RESTAPI

/// Body of `POST /v1/snapshots/{snapshot}/activate`, which may be absent.
public struct SnapActivateReq: Hashable, Sendable, Codable {
    public var force: Bool?

    public init(force: Bool?) {
        self.force = force
    }
}

/// `GET /v1/snapshots/{snapshot}/status`, with GD2's fields.
public struct SnapStatus: Hashable, Sendable, Codable {
    public var volume: String
    public var name: String
    public var id: String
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

public struct SnapBrickStatus: Hashable, Sendable, Codable {
    public var brick: BrickStatus
    /// Absent on btrfs and ZFS.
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

/// The thin volume of a copy.
public struct SnapDisk: Hashable, Sendable, Codable {
    public var group: String
    public var pool: String
    /// In bytes.
    public var size: String
    /// LVM knows it only while the snapshot is active.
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
