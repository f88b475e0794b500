/// Changes a volume's metadata (GD2 pkg/api VolEditReq).
public struct VolEditReq: Hashable, Sendable, Codable {
    public var metadata: [String: String]
    /// Removes these keys instead; their values don't count.
    public var deletes: Bool?

    public init(metadata: [String: String], deletes: Bool) {
        self.metadata = metadata
        self.deletes = deletes
    }

    enum CodingKeys: String, CodingKey {
        case metadata
        case deletes = "delete-metadata"
    }
}

/// `POST /v1/volumes/{volume}/rename`. Not in GD2.
public struct VolRenameReq: Hashable, Sendable, Codable {
    public var name: String

    public init(name: String) { self.name = name }
}
