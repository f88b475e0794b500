/// Which of glusterd's volumes gd2 is to take over: `POST /v1/import/volumes`.
public struct ImportVolumesReq: Hashable, Sendable, Codable {
    /// At most ``volumesMax``.
    public var volumes: [String]

    public static let volumesMax = 16

    public init(volumes: [String]) { self.volumes = volumes }
}

/// What has become of one of them.
public struct ImportResult: Hashable, Sendable, Codable {
    public var name: String
    /// Why it was not imported; absent when it was.
    public var message: String?
    /// Whether its bricks are to run; they run on if they did.
    public var started: Bool?

    public init(name: String, message: String? = nil) {
        self.name = name
        self.message = message
    }
}

/// Body of `POST /v1/import/begin`, `start` and `back`.
public struct ImportNodeReq: Hashable, Sendable, Codable {
    /// A name or address; absent: all nodes at once.
    public var node: String?

    public init(node: String?) { self.node = node }
}
