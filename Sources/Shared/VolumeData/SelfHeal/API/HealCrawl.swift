/// The latest rounds of the self-heal daemon over one brick: an element of `GET
/// /v1/volumes/{volume}/heal-statistics`. Not in GD2.
public struct BrickCrawls: Hashable, Sendable, Codable {
    /// `HOST:PATH`.
    public var name: String
    public var crawls: [HealCrawl] = []
    /// Why they are not known.
    public var message: String?

    public init(name: String) { self.name = name }
}

public struct HealCrawl: Hashable, Sendable, Codable {
    /// `INDEX` or `FULL`.
    public var kind: String
    /// In the node's time, as ctime(3) writes it.
    public var started: String
    public var ended: String?
    public var healed = 0
    public var splitBrain = 0
    public var failed = 0

    public init(kind: String, started: String) {
        self.kind = kind
        self.started = started
    }

    enum CodingKeys: String, CodingKey {
        case kind, started, ended, healed, failed
        case splitBrain = "split-brain"
    }
}
