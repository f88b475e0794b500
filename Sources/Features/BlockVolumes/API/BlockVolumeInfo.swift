/// A request to create a block volume.
public struct BlockVolumeCreateReq: Hashable, Sendable, Codable {
    /// 1 to 128 letters, digits and `-_.`, starting with a letter or digit.
    public var name: String
    /// Size in bytes. Required. At least 300 MiB for `xfs`, and 1 MiB otherwise.
    public var size: UInt64?
    /// `xfs` (default), `ext4`, or `raw` for no file system.
    public var blockType: String?
    /// A started volume to hold the image. If absent or empty, gd2 chooses or creates one.
    public var hostingVolume: String?
    /// Number of replicas of a hosting volume that gd2 chooses or creates. Defaults to 3.
    public var hostReplica: Int?
    /// Thin arbiter of a hosting volume that gd2 creates, as `HOST:/PATH`.
    public var hostThinArbiter: String?
    /// Shard size in bytes of a hosting volume that gd2 chooses or creates. Omit for no sharding.
    public var hostShardSize: UInt64?
    /// Minimum size in bytes of a hosting volume that gd2 creates. Defaults to 5 GiB.
    public var hostSize: UInt64?

    public init(name: String, size: UInt64?) {
        self.name = name
        self.size = size
    }

    enum CodingKeys: String, CodingKey {
        case name, size
        case blockType = "blocktype"
        case hostingVolume = "hostingvolume"
        case hostReplica = "hostvolreplicacnt"
        case hostThinArbiter = "hostvolthinarbpath"
        case hostShardSize = "hostvolshardsize"
        case hostSize = "hostvolsize"
    }
}

/// A block volume: a disk image in the root directory of a hosting volume.
public struct BlockVolumeInfo: Hashable, Sendable, Codable {
    /// Name of the block volume and of its image file.
    public var name: String
    /// Name of the volume that holds the image.
    public var hostingVolume: String
    /// Size of the image, in bytes.
    public var size: UInt64
    /// `xfs`, `ext4`, or `raw` for no file system.
    public var blockType: String

    public init(name: String, hostingVolume: String, size: UInt64, blockType: String) {
        self.name = name
        self.hostingVolume = hostingVolume
        self.size = size
        self.blockType = blockType
    }

    enum CodingKeys: String, CodingKey {
        case name, size
        case blockType = "blocktype"
        case hostingVolume = "hostingvolume"
    }
}
