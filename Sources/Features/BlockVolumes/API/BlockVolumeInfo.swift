/// `POST /v1/blockvolumes/virtblock`
public struct BlockVolumeCreateReq: Hashable, Sendable, Codable {
    public var name: String
    /// Bytes.
    public var size: UInt64?
    /// `xfs` (the default), `ext4`, or `raw` for no file system.
    public var blockType: String?
    /// Nil or empty: one of those that gd2 makes for the purpose.
    public var hostingVolume: String?
    /// These describe the hosting volume, if gd2 chooses it.
    public var hostReplica: Int?
    public var hostThinArbiter: String?
    public var hostShardSize: UInt64?
    /// A new one has at least so many bytes.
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

/// A disk image: the file `name` in the root of the hosting volume.
public struct BlockVolumeInfo: Hashable, Sendable, Codable {
    public var name: String
    public var hostingVolume: String
    public var size: UInt64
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
