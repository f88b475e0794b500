/// Something that happened, as GD2 tells it; `gluster` and `by` are not in GD2.
public struct EventInfo: Hashable, Sendable, Codable {
    public var id: String
    /// `volume.started`.
    public var name: String
    public var data: [String: String]?
    /// The peer that wrote it.
    public var origin: String
    /// Time in UTC (RFC 3339).
    public var timestamp: String
    /// GlusterFS's name: `VOLUME_START`.
    public var gluster: String?
    /// Who asked for it.
    public var by: String?

    public init(
        id: String, name: String, data: [String: String], origin: String, timestamp: String,
        gluster: String? = nil, by: String? = nil
    ) {
        self.id = id
        self.name = name
        self.data = data.isEmpty ? nil : data
        self.origin = origin
        self.timestamp = timestamp
        self.gluster = gluster
        self.by = by
    }
}
