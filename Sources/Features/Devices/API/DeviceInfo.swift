/// A request to add a disk or directory on which gd2 can create bricks.
///
/// GlusterD2 has only `device` and `provisioner`.
public struct DeviceAddReq: Hashable, Sendable, Codable {
    /// Absolute path of a disk below `/dev`, which is formatted, or of a directory.
    public var device: String
    /// `lvm`, `btrfs`, `zfs`, `xfs` or `loop`. If absent, it is detected from the device.
    public var provisioner: String?
    /// Repeat the value of `device` to allow destroying existing data on the disk.
    public var wipe: String?
    /// Up to 16 tags by which volumes can select the device.
    public var tags: [String]?
    /// Limit on the total size of bricks, as a multiple of the device size: 0.1 to 20, default 1.
    public var overcommit: Double?

    public init(device: String) { self.device = device }
}

/// A request to change a device. Absent fields keep their values.
///
/// GlusterD2 has only `state`.
public struct DeviceEditReq: Hashable, Sendable, Codable {
    /// `enabled`, `disabled` or `failed`. Only enabled devices get new bricks.
    public var state: String?
    /// Up to 16 tags, which replace the existing tags.
    public var tags: [String]?
    /// Limit on the total size of bricks, as a multiple of the device size: 0.1 to 20.
    public var overcommit: Double?

    public init() {}
}

/// A disk or directory on which gd2 creates bricks.
///
/// Follows GlusterD2, whose fields end with `peer-id`.
public struct DeviceInfo: Hashable, Sendable, Codable {
    /// A brick on a device.
    public struct Brick: Hashable, Sendable, Codable {
        /// Name of the brick's volume.
        public var volume: String
        /// Path of the brick.
        public var path: String
        /// Size of the brick, in bytes.
        public var size: UInt64

        public init(volume: String, path: String, size: UInt64) {
            self.volume = volume
            self.path = path
            self.size = size
        }
    }

    /// Path of the disk or directory.
    public var device: String
    /// `lvm`, `btrfs`, `zfs`, `xfs` or `loop`.
    public var provisioner: String
    /// `enabled`, `disabled` or `failed`. Only enabled devices get new bricks.
    public var state: String
    /// Size of the device, in bytes.
    public var totalSize: UInt64 = 0
    /// Bytes that are allocated to bricks, however full the bricks are.
    public var usedSize: UInt64 = 0
    /// Bytes that can still be allocated to bricks, taking `overcommit` into account.
    public var freeSize: UInt64 = 0
    /// Always 1048576. Exists for compatibility with GlusterD2.
    public var extentSize: UInt64 = 1 << 20
    /// True if the device has bricks.
    public var isUsed = false
    /// Peer ID of the device's node.
    public var peerID: String
    /// Name of the device's node.
    public var peerName: String
    /// Tags by which volumes can select the device.
    public var tags: [String] = []
    /// Limit on the total size of bricks, as a multiple of `total-size`.
    public var overcommit = 1.0
    /// Actual usage in percent, including snapshots and metadata. Absent if unknown.
    public var fullPercent: Int?
    /// Why the device is not working or could not be checked. Absent if it is healthy.
    public var problem: String?
    /// Model and serial number of each disk below the device. Absent if unknown.
    public var disk: String?
    /// The bricks on the device.
    public var bricks: [Brick] = []

    public init(
        device: String, provisioner: String, state: String, peerID: String, peerName: String
    ) {
        self.device = device
        self.provisioner = provisioner
        self.state = state
        self.peerID = peerID
        self.peerName = peerName
    }

    enum CodingKeys: String, CodingKey {
        case device, provisioner, state, tags, overcommit, problem, disk, bricks
        case totalSize = "total-size"
        case usedSize = "used-size"
        case freeSize = "free-size"
        case extentSize = "extent-size"
        case isUsed = "device-used"
        case peerID = "peer-id"
        case peerName = "peer-name"
        case fullPercent = "full-percent"
    }
}
