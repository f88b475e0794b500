/// A request to change the metadata of a volume.
///
/// Follows `VolEditReq` in GlusterD2's pkg/api.
public struct VolEditReq: Hashable, Sendable, Codable {
    /// Keys and values to add or overwrite. Keys must not begin with `_`.
    public var metadata: [String: String]
    /// If true, remove the keys in `metadata` instead. Their values are ignored.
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

/// A request to rename a volume.
public struct VolRenameReq: Hashable, Sendable, Codable {
    /// New name of the volume.
    public var name: String

    public init(name: String) { self.name = name }
}
