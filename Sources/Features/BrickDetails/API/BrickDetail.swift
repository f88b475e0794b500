/// Runtime details of a brick. Only the part that the request's path names is present.
public struct BrickDetail: Hashable, Sendable, Codable {
    /// The brick, as `HOST:/PATH`. For a daemon, the peer ID of its node.
    public var name: String
    /// Inode counts of the brick's file system.
    public var files: FileCounts?
    /// Memory statistics of the brick's process, by the field names of mallinfo(3).
    public var memory: [String: UInt64]?
    /// Connections to the brick.
    public var clients: [BrickClient]?
    /// The brick's inode table.
    public var inodes: InodeTable?
    /// File operations that the brick has not completed yet.
    public var calls: [PendingCall]?
    /// How many times each file is open, by its path in the volume.
    public var open: [String: Int]?
    /// Why the requested part is missing.
    public var message: String?

    public init(name: String) { self.name = name }
}

/// Inode counts of a brick's file system.
public struct FileCounts: Hashable, Sendable, Codable {
    /// Total number of inodes. 0 if the file system allocates them on demand, as btrfs does.
    public var total: UInt64
    /// Number of free inodes. 0 if the file system allocates them on demand.
    public var free: UInt64
    /// Block size of the file system, in bytes.
    public var blockSize: UInt64

    public init(total: UInt64, free: UInt64, blockSize: UInt64) {
        self.total = total
        self.free = free
        self.blockSize = blockSize
    }

    enum CodingKeys: String, CodingKey {
        case total, free
        case blockSize = "block-size"
    }
}

/// A connection to a brick from a client or from a daemon.
public struct BrickClient: Hashable, Sendable, Codable {
    /// Address and port of the client.
    public var address: String
    /// Type of the process, such as `fuse`, `gfapi` or `glustershd`.
    public var kind: String
    /// Number of bytes that the brick has read from the connection.
    public var readBytes: UInt64
    /// Number of bytes that the brick has written to the connection.
    public var writtenBytes: UInt64
    /// The highest op-version that the client supports.
    public var opVersion: Int

    public init(
        address: String, kind: String, readBytes: UInt64, writtenBytes: UInt64, opVersion: Int
    ) {
        self.address = address
        self.kind = kind
        self.readBytes = readBytes
        self.writtenBytes = writtenBytes
        self.opVersion = opVersion
    }

    enum CodingKeys: String, CodingKey {
        case address, kind
        case readBytes = "bytes-read"
        case writtenBytes = "bytes-written"
        case opVersion = "op-version"
    }
}

/// The inodes that a brick keeps in memory.
public struct InodeTable: Hashable, Sendable, Codable {
    /// Number of inodes in use.
    public var active: Int
    /// Number of unused inodes in the LRU cache.
    public var cached: Int
    /// Maximum number of inodes in the LRU cache.
    public var limit: Int
    /// Number of inodes that are about to be freed.
    public var purged: Int

    public init(active: Int, cached: Int, limit: Int, purged: Int) {
        self.active = active
        self.cached = cached
        self.limit = limit
        self.purged = purged
    }
}

/// A file operation that a brick has not completed yet.
public struct PendingCall: Hashable, Sendable, Codable {
    /// GlusterFS's name for the operation, such as `WRITE`.
    public var operation: String
    /// ID of the calling process on the client.
    public var pid: Int
    /// User ID of the calling process.
    public var uid: Int
    /// Group ID of the calling process.
    public var gid: Int
    /// The xlator that is currently handling the operation. Absent if unknown.
    public var translator: String?
    /// The process's serial number for the operation. Absent if unknown.
    public var unique: UInt64?
    /// The call frames, newest first, by GlusterFS's field names. Only in the first 100 calls.
    public var frames: [[String: String]]?

    public init(operation: String, pid: Int, uid: Int, gid: Int, translator: String?) {
        self.operation = operation
        self.pid = pid
        self.uid = uid
        self.gid = gid
        self.translator = translator
    }
}
