/// `POST /v1/device-moves`: bricks are to leave devices, or to be spread evenly.
public struct DeviceMoveReq: Hashable, Sendable, Codable {
    /// The node whose devices are emptied.
    public var peer: String?
    /// Only this one of them.
    public var device: String?
    /// With `device`: the device of the same node that gets the bricks.
    public var to: String?
    /// Instead of the others: bricks move from full devices to empty ones.
    public var balance: Bool?
    /// With `peer`: nodes that are down, as for a replacement of a brick.
    public var fence: [String]?

    public init() {}
}

/// A brick that has yet to move.
public struct DeviceMove: Hashable, Sendable, Codable {
    public var volume: String
    public var size: UInt64
    /// `NODE:DEVICE`.
    public var from: String
    /// Nil: it cannot move now.
    public var to: String?
    /// Why not, or why its last try failed.
    public var obstacle: String?

    public init(volume: String, size: UInt64, from: String, to: String?, obstacle: String?) {
        self.volume = volume
        self.size = size
        self.from = from
        self.to = to
        self.obstacle = obstacle
    }
}

/// How much a group of volumes may have. Only volumes by size count.
public struct CapacityLimit: Hashable, Sendable, Codable {
    /// As in roles: a name, or the beginning of names followed by `*`.
    public var volumes: String
    /// Bytes; nil: any.
    public var size: UInt64?
    /// Of volumes; nil: any.
    public var count: Int?
    /// Only in answers.
    public var usedSize: UInt64?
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
