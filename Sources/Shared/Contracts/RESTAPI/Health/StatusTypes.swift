/// The size and usage of a file system or volume.
public struct SizeInfo: Hashable, Sendable, Codable {
    /// Total size, in bytes.
    public var capacity: UInt64
    /// Used space, in bytes.
    public var used: UInt64
    /// Free space, in bytes.
    public var free: UInt64

    public init(capacity: UInt64 = 0, used: UInt64 = 0, free: UInt64 = 0) {
        self.capacity = capacity
        self.used = used
        self.free = free
    }
}

/// The runtime status of a brick.
///
/// Follows GlusterD2, which has no `message` or `stale`.
public struct BrickStatus: Hashable, Sendable, Codable {
    /// The brick.
    public var info: BrickInfo
    /// True if the brick is online. Absent if its node is unreachable or is managed by glusterd.
    public var online: Bool?
    /// ID of the brick's process, or 0 if there is none.
    public var pid: Int
    /// TCP port of the brick, or 0 if the brick is not online.
    public var port: Int
    /// Type of the brick's file system. Empty if unknown.
    public var fsType: String
    /// Mount options of the brick's file system. Empty if unknown.
    public var mountOpts: String
    /// Opaque ID that is equal for a node's bricks on the same file system. Empty if unknown.
    public var device: String
    /// Size and usage of the brick's file system. Absent if its node is unreachable.
    public var size: SizeInfo?
    /// Why the brick is not online, if known.
    public var message: String?
    /// True if the node's gd2-brickd is unreachable, so `pid` and `port` are as last reported.
    public var isStale: Bool?

    public init(info: BrickInfo, online: Bool, pid: Int, port: Int) {
        self.info = info
        self.online = online
        self.pid = pid
        self.port = port
        fsType = ""
        mountOpts = ""
        device = ""
        size = SizeInfo()
    }

    enum CodingKeys: String, CodingKey {
        case info, online, pid, port, device, size, message
        case fsType = "fs-type"
        case mountOpts = "mount-opts"
        case isStale = "stale"
    }
}

/// A GlusterFS process that has fetched a volfile from the responding node.
public struct ClientInfo: Hashable, Sendable, Codable {
    /// Address and port that the process connected from, or the local socket.
    public var address: String
    /// ID of the volfile, such as the volume's name or `shd/VOLUME`.
    public var volfile: String
    /// True if the process runs as root on the responding node.
    public var isTrusted: Bool
    /// The highest op-version that the process supports.
    public var opVersion: Int

    public init(address: String, volfile: String, isTrusted: Bool, opVersion: Int) {
        self.address = address
        self.volfile = volfile
        self.isTrusted = isTrusted
        self.opVersion = opVersion
    }

    enum CodingKeys: String, CodingKey {
        case address, volfile
        case isTrusted = "trusted"
        case opVersion = "op-version"
    }
}

/// The runtime status of a volume.
///
/// Follows GlusterD2, which has no `bricks`, `missing-nodes` or `sets`.
public struct VolumeStatus: Hashable, Sendable, Codable {
    /// The volume.
    public var info: VolumeInfo
    /// True if the volume is started and at least one brick is online.
    public var online: Bool
    /// Usable size and usage of the volume, computed from the bricks that reported theirs.
    public var size: SizeInfo
    /// The status of each brick.
    public var bricks: [BrickStatus]?
    /// Nodes that did not respond. Their bricks are marked as `stale`.
    public var missingNodes: [MissingNode]?
    /// The status of each subvolume, in order. Absent unless the volume is started.
    public var sets: [SetStatus]?

    public init(info: VolumeInfo, online: Bool, size: SizeInfo) {
        self.info = info
        self.online = online
        self.size = size
    }

    enum CodingKeys: String, CodingKey {
        case info, online, size, bricks, sets
        case missingNodes = "missing-nodes"
    }
}

/// Whether clients can write to one subvolume.
public struct SetStatus: Hashable, Sendable, Codable {
    /// Number of bricks in the subvolume.
    public var bricks: Int
    /// Number of bricks that are online.
    public var online: Int
    /// Number of bricks that must be online for writes.
    public var needed: Int
    /// True if clients can write. Absent if that depends on bricks whose state is unknown.
    public var isWritable: Bool?

    /// `unknown` is the number of bricks whose nodes are unreachable.
    public init(bricks: Int, online: Int, unknown: Int, needed: Int) {
        self.bricks = bricks
        self.online = online
        self.needed = needed
        isWritable = online >= needed ? true : online + unknown < needed ? false : nil
    }

    enum CodingKeys: String, CodingKey {
        case bricks, online, needed
        case isWritable = "writable"
    }
}

/// A node that did not respond in time.
public struct MissingNode: Hashable, Sendable, Codable {
    /// Peer ID of the node.
    public var peerID: String
    /// Name of the node.
    public var name: String
    /// Seconds since the node last responded. Absent if unknown.
    public var heardSecondsAgo: Int64?
    /// Which node or daemon is unreachable.
    public var message: String

    public init(peerID: String, name: String, message: String) {
        self.peerID = peerID
        self.name = name
        self.message = message
    }

    enum CodingKeys: String, CodingKey {
        case name, message
        case peerID = "peer-id"
        case heardSecondsAgo = "heard-seconds-ago"
    }
}

/// The versions of the server and its API.
public struct VersionInfo: Hashable, Sendable, Codable {
    /// Version of gd2. The field has this name for compatibility with GlusterD2's client.
    public var glusterdVersion: String
    /// Version of the REST API. Always 1.
    public var apiVersion: Int

    public init(glusterdVersion: String, apiVersion: Int) {
        self.glusterdVersion = glusterdVersion
        self.apiVersion = apiVersion
    }

    enum CodingKeys: String, CodingKey {
        case glusterdVersion = "glusterd-version"
        case apiVersion = "api-version"
    }
}

/// A route, as listed by `GET /endpoints`.
public struct Endpoint: Hashable, Sendable, Codable {
    public var name: String
    public var description: String
    public var methods: [String]
    public var path: String
    public var requestType: String
    public var responseType: String

    public init(
        name: String, description: String, methods: [String], path: String, requestType: String,
        responseType: String
    ) {
        self.name = name
        self.description = description
        self.methods = methods
        self.path = path
        self.requestType = requestType
        self.responseType = responseType
    }

    enum CodingKeys: String, CodingKey {
        case name, description, methods, path
        case requestType = "request-type"
        case responseType = "response-type"
    }
}
