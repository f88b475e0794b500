/// A request to attach the volumes that are on the nodes' disks.
public struct VolumeRecoverReq: Hashable, Sendable, Codable {
    /// The name or ID of a volume. By default, all volumes whose bricks are found are attached.
    public var volume: String?
    /// Directories to search on every node, in addition to the mount points.
    public var directories: [String]?
    /// Attach the named volume even if bricks are missing or may be outdated.
    public var discardData: Bool?

    public init() {}

    enum CodingKeys: String, CodingKey {
        case volume, directories
        case discardData = "discard-data"
    }
}

/// The result of a search for volumes on the nodes' disks.
public struct VolumeRecoverInfo: Hashable, Sendable, Codable {
    /// The names of the volumes that were attached.
    public var attached: [String]
    /// The names of the volumes that could not be attached. The notes have the causes.
    public var refused: [String]
    /// The volumes and disks that were skipped, and the steps that remain.
    public var notes: [String]

    public init(attached: [String], refused: [String], notes: [String]) {
        self.attached = attached
        self.refused = refused
        self.notes = notes
    }
}
