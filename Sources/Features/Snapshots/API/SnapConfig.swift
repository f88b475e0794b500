/// The snapshot settings.
///
/// The names and defaults are glusterd's.
public struct SnapConfig: Hashable, Sendable, Codable {
    /// Maximum number of snapshots of each volume.
    public var hardLimit = 256
    /// The soft limit, as a percentage of the hard limit.
    public var softPercent = 90
    /// If true, each new snapshot above the soft limit deletes the volume's oldest snapshot.
    public var autoDeletes = false
    /// If true, new snapshots are activated automatically.
    public var activatesOnCreate = false
    /// Each volume's own hard limit, by name. The lower of this and `snap-max-hard-limit` applies.
    public var volumes: [String: Int] = [:]

    public init() {}

    /// Returns the limits that are in effect for a volume.
    public func limits(of volume: String) -> (hard: Int, soft: Int) {
        let hard = min(hardLimit, volumes[volume] ?? hardLimit)
        return (hard, max(1, hard * softPercent / 100))
    }

    enum CodingKeys: String, CodingKey {
        case volumes
        case hardLimit = "snap-max-hard-limit"
        case softPercent = "snap-max-soft-limit"
        case autoDeletes = "auto-delete"
        case activatesOnCreate = "activate-on-create"
    }
}

/// A request to change snapshot settings.
public struct SnapConfigReq: Hashable, Sendable, Codable {
    /// Name or ID of a volume, for which only `snap-max-hard-limit` can be set. If absent, the
    /// cluster's settings change.
    public var volume: String?
    /// New values by name: `snap-max-hard-limit` (1 to 256), `snap-max-soft-limit` (1 to 100), and
    /// `auto-delete` and `activate-on-create` (`enable` or `disable`).
    public var settings: [String: String]

    /// Parses the arguments `[VOLUME] NAME VALUE...`.
    public init(arguments: [String]) {
        volume = arguments.count % 2 == 1 ? arguments.first : nil
        let pairs = stride(from: arguments.count % 2, to: arguments.count, by: 2).map {
            (arguments[$0], arguments[$0 + 1])
        }
        settings = Dictionary(pairs) { $1 }
    }
}
