/// `GET /v1/snapshots/config`, with glusterd's names and defaults.
public struct SnapConfig: Hashable, Sendable, Codable {
    /// Snapshots of one volume.
    public var hardLimit = 256
    /// Of the hard limit.
    public var softPercent = 90
    /// Whether a new snapshot beyond the soft limit takes the place of the oldest.
    public var autoDeletes = false
    public var activatesOnCreate = false
    /// The hard limit of each volume, by its name.
    public var volumes: [String: Int] = [:]

    public init() {}

    /// Those in force.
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

/// Body of `POST /v1/snapshots/config`.
public struct SnapConfigReq: Hashable, Sendable, Codable {
    /// Only the hard limit can be set for one volume.
    public var volume: String?
    public var settings: [String: String]

    /// `[VOLUME] NAME VALUE...`
    public init(words: [String]) {
        volume = words.count % 2 == 1 ? words.first : nil
        let pairs = stride(from: words.count % 2, to: words.count, by: 2).map {
            (words[$0], words[$0 + 1])
        }
        settings = Dictionary(pairs) { $1 }
    }
}
