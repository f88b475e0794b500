/// `POST /v1/devices/{peer}`. GD2 has `device` and `provisioner`.
public struct DeviceAddReq: Hashable, Sendable, Codable {
    /// A disk below `/dev`, or a folder.
    public var device: String
    /// `lvm`, `btrfs`, `zfs`, `xfs` or `loop`; nil: by what the device is.
    public var provisioner: String?
    /// The disk's name once more: what is on it may be destroyed.
    public var wipe: String?
    public var tags: [String]?
    public var overcommit: Double?

    public init(device: String) { self.device = device }
}

/// `POST /v1/devices/{peer}/{path}`. What is absent stays. GD2 has `state`.
public struct DeviceEditReq: Hashable, Sendable, Codable {
    /// `enabled`, `disabled` or `failed`.
    public var state: String?
    public var tags: [String]?
    public var overcommit: Double?

    public init() {}
}

/// Sizes are bytes. The fields up to `peer-id` are GD2's.
public struct DeviceInfo: Hashable, Sendable, Codable {
    public struct Brick: Hashable, Sendable, Codable {
        public var volume: String
        public var path: String
        public var size: UInt64

        public init(volume: String, path: String, size: UInt64) {
            self.volume = volume
            self.path = path
            self.size = size
        }
    }

    public var device: String
    public var provisioner: String
    public var state: String
    public var totalSize: UInt64 = 0
    /// What its bricks may hold.
    public var usedSize: UInt64 = 0
    /// What more bricks may hold.
    public var freeSize: UInt64 = 0
    public var extentSize: UInt64 = 1 << 20
    public var isUsed = false
    public var peerID: String
    public var peerName: String
    public var tags: [String] = []
    public var overcommit = 1.0
    /// How full it really is, snapshots and metadata included; nil: not known.
    public var fullPercent: Int?
    /// Why it does not work, or why that is not known.
    public var problem: String?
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
        case device, provisioner, state, tags, overcommit, problem, bricks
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
