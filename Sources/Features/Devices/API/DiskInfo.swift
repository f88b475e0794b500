/// The disks of one node.
public struct NodeDisks: Hashable, Sendable, Codable {
    /// Peer ID of the node.
    public var peerID: String
    /// Name of the node.
    public var peerName: String
    /// The node's disks, without partitions.
    public var disks: [DiskInfo] = []
    /// Why the disks could not be listed. If it is present, `disks` is empty.
    public var problem: String?

    public init(peerID: String, peerName: String) {
        self.peerID = peerID
        self.peerName = peerName
    }

    enum CodingKeys: String, CodingKey {
        case disks, problem
        case peerID = "peer-id"
        case peerName = "peer-name"
    }
}

/// A disk that is attached to a node.
public struct DiskInfo: Hashable, Sendable, Codable {
    /// Current path of the disk. It can change at a reboot.
    public var path: String
    /// Model of the disk. Absent if the disk reports none.
    public var model: String?
    /// Serial number of the disk. Absent if the disk reports none.
    public var serial: String?
    /// Size of the disk, in bytes.
    public var size: UInt64
    /// True if the disk can be added as a device without `wipe`.
    public var free: Bool
    /// Why the disk is not free, such as `mounted at /`.
    public var reason: String?
    /// The last SMART result: `passed` or `failing`. Absent if unknown.
    public var smart: String?

    public init(path: String, size: UInt64, reason: String?) {
        self.path = path
        self.size = size
        self.reason = reason
        free = reason == nil
    }
}
