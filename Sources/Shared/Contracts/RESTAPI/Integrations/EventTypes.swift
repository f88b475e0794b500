/// An event in the cluster.
///
/// Follows GlusterD2, which has no `gluster` or `by`.
public struct EventInfo: Hashable, Sendable, Codable {
    /// Unique ID of the event.
    public var id: String
    /// Type of the event, such as `volume.started`.
    public var name: String
    /// Details that depend on the type, such as `volume.name`.
    public var data: [String: String]?
    /// ID of the peer that recorded the event.
    public var origin: String
    /// Time of the event (RFC 3339, UTC).
    public var timestamp: String
    /// GlusterFS's name for the event, such as `VOLUME_START`. Absent if it has none.
    public var gluster: String?
    /// The user who requested the change, if any.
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

extension EventInfo {
    /// True if the event is about the volume with this name, or about one of its jobs.
    public func concerns(volume: String) -> Bool {
        data?["volume.name"] == volume || data?["volume.old-name"] == volume
            || data?["job.object"] == "volume/\(volume)"
    }
}
