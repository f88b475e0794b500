/// A request to import volumes from glusterd.
public struct ImportVolumesReq: Hashable, Sendable, Codable {
    /// Names of 1 to 16 volumes.
    public var volumes: [String]

    public static let volumesMax = 16

    public init(volumes: [String]) { self.volumes = volumes }
}

/// The result of importing one volume.
public struct ImportResult: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var name: String
    /// Why the volume was not imported. Absent on success.
    public var message: String?
    /// True if the volume was imported as started. Bricks that were running keep running.
    public var started: Bool?

    public init(name: String, message: String? = nil) {
        self.name = name
        self.message = message
    }
}

/// The nodes that a step of an import applies to.
public struct ImportNodeReq: Hashable, Sendable, Codable {
    /// ID, name or address of one node. If absent, the step applies to all nodes at once.
    public var node: String?

    public init(node: String?) { self.node = node }
}
