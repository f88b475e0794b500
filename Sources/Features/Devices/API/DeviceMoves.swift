/// A request to evacuate devices (`peer`), or to spread bricks evenly over them (`balance`).
public struct DeviceMoveReq: Hashable, Sendable, Codable {
    /// ID, name or address of the node whose devices are disabled and evacuated.
    public var peer: String?
    /// With `peer`: evacuate only the device with this path.
    public var device: String?
    /// With `device`: path of the device on the same node that receives the bricks.
    public var to: String?
    /// Move bricks from fuller devices to emptier ones. Cannot be combined with `peer`.
    public var balance: Bool?
    /// With `peer`: unreachable nodes to fence, as when replacing a brick.
    public var fence: [String]?
    /// With `peer`: mark the devices as failed, unless the request is refused.
    public var failed: Bool?
    /// Dry runs only, with `to`: plan the moves as if this device had been added.
    public var adding: DeviceAddReq?

    public init() {}
}

/// A pending move of a brick to another device.
public struct DeviceMove: Hashable, Sendable, Codable {
    /// Name of the brick's volume.
    public var volume: String
    /// Size of the brick, in bytes.
    public var size: UInt64
    /// The source device, as `NODE:DEVICE`.
    public var from: String
    /// The target device, as `NODE:DEVICE`. Absent if the brick cannot move now or has moved.
    public var to: String?
    /// What the move is waiting for, or why its last attempt failed.
    public var obstacle: String?
    /// True if the move was requested before the store was restored, recovered or moved. It
    /// continues only if the request is repeated.
    public var stopped: Bool?

    public init(volume: String, size: UInt64, from: String, to: String?, obstacle: String?) {
        self.volume = volume
        self.size = size
        self.from = from
        self.to = to
        self.obstacle = obstacle
    }
}

/// A limit on a group of volumes. Only volumes that were created by size count.
public struct CapacityLimit: Hashable, Sendable, Codable {
    /// A volume name, or a prefix followed by `*`, such as `web-*`.
    public var volumes: String
    /// Maximum total size of the volumes, in bytes. If absent, the size is unlimited.
    public var size: UInt64?
    /// Maximum number of volumes. If absent, the number is unlimited.
    public var count: Int?
    /// Responses only: current total size of the volumes, in bytes.
    public var usedSize: UInt64?
    /// Responses only: current number of volumes.
    public var usedCount: Int?

    public init(volumes: String, size: UInt64?, count: Int?) {
        self.volumes = volumes
        self.size = size
        self.count = count
    }

    enum CodingKeys: String, CodingKey {
        case volumes, size, count
        case usedSize = "used-size"
        case usedCount = "used-count"
    }
}
