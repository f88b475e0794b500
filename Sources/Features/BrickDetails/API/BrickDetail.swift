/// What a brick says of itself: an element of `GET /v1/volumes/{volume}/status/{part}`, with the
/// part that was asked for. Not in GD2.
public struct BrickDetail: Hashable, Sendable, Codable {
    /// `HOST:PATH`.
    public var name: String
    public var files: FileCounts?
    /// Of malloc: bytes, and counts of blocks, by the names of mallinfo(3).
    public var memory: [String: UInt64]?
    public var clients: [BrickClient]?
    public var inodes: InodeTable?
    /// Calls that it has not answered yet.
    public var calls: [PendingCall]?
    /// How often each file is open, by its path in the volume.
    public var open: [String: Int]?
    /// Why the part is missing.
    public var message: String?

    public init(name: String) { self.name = name }
}

/// Inodes of the brick's file system; 0 of 0 where it makes them as it needs them, as btrfs does.
public struct FileCounts: Hashable, Sendable, Codable {
    public var total: UInt64
    public var free: UInt64
    /// The bytes of a block of the file system.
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

/// A connection to a brick: of a client, or of a daemon such as the self-heal daemon.
public struct BrickClient: Hashable, Sendable, Codable {
    /// Address and port.
    public var address: String
    /// What kind of process it is: `fuse`, `glustershd`, `gfapi`.
    public var kind: String
    public var readBytes: UInt64
    public var writtenBytes: UInt64
    /// The greatest op-version that it knows.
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

/// The files that a brick keeps in memory.
public struct InodeTable: Hashable, Sendable, Codable {
    /// In use by clients.
    public var active: Int
    /// Kept in case that they are used again, up to `limit`.
    public var cached: Int
    public var limit: Int
    /// About to be forgotten.
    public var purged: Int

    public init(active: Int, cached: Int, limit: Int, purged: Int) {
        self.active = active
        self.cached = cached
        self.limit = limit
        self.purged = purged
    }
}

public struct PendingCall: Hashable, Sendable, Codable {
    /// As GlusterFS names it: `WRITE`.
    public var operation: String
    /// Of the process on the client.
    public var pid: Int
    public var uid: Int
    public var gid: Int
    /// The translator that has it now.
    public var translator: String?

    public init(operation: String, pid: Int, uid: Int, gid: Int, translator: String?) {
        self.operation = operation
        self.pid = pid
        self.uid = uid
        self.gid = gid
        self.translator = translator
    }
}
