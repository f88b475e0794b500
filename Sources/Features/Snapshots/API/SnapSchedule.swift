/// A schedule for taking snapshots of a volume automatically.
public struct SnapSchedule: Hashable, Sendable, Codable {
    /// Name of the volume.
    public var volume: String
    /// Name of the schedule. Its snapshots have this name, followed by a timestamp.
    public var name: String
    /// Interval, such as `15m`, `6h`, `1d` or `1w`. It must divide a day evenly or be whole days.
    public var every: String
    /// Time of the day's first snapshot, as `HH:MM`. Defaults to `00:00`.
    public var at: String?
    /// IANA time zone of the schedule, such as `Europe/Berlin`. Absent for UTC.
    public var timeZone: String?
    /// Number of snapshots to keep, from 1 to 256.
    public var keep: Int
    /// Responses only: when the next snapshot is due (RFC 3339, UTC).
    public var next: String?

    public init(volume: String, name: String, every: String, at: String? = nil, keep: Int) {
        self.volume = volume
        self.name = name
        self.every = every
        self.at = at
        self.keep = keep
    }

    enum CodingKeys: String, CodingKey {
        case volume, name, every, at, keep, next
        case timeZone = "time-zone"
    }
}
