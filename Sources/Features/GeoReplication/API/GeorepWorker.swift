import FoundationEssentials

/// What copies the changes of one brick, with GD2's fields.
public struct GeorepWorker: Hashable, Sendable, Codable {
    public var host: String
    public var peerID: String
    public var brick: String
    /// Active, Passive (another brick of its set is active), Initializing..., Faulty, Stopped, or
    /// Unknown: its node does not answer.
    public var status: String
    /// Up to when all changes are at the other site, in seconds since 1970; 0: not known yet.
    public var lastSynced: Int
    public var crawl: String
    public var remoteHost: String
    /// Changes that wait: of names, of what files hold, and of their attributes.
    public var entries: Int
    public var data: Int
    public var metadata: Int
    public var failures: Int
    /// In seconds since 1970; 0: none is set.
    public var checkpoint: Int
    public var isCheckpointDone: Bool
    /// gd2's own, of an active worker: the other site has all changes that are older.
    public var lagSeconds: Int?

    public init(host: String, peerID: String, brick: String, status: String) {
        self.host = host
        self.peerID = peerID
        self.brick = brick
        self.status = status
        (lastSynced, crawl, remoteHost) = (0, "N/A", "")
        (entries, data, metadata, failures, checkpoint) = (0, 0, 0, 0, 0)
        isCheckpointDone = false
    }

    enum CodingKeys: String, CodingKey {
        case host = "master_peer_hostname"
        case peerID = "peer_id"
        case brick = "master_brick_path"
        case status = "worker_status"
        case lastSynced = "last_synced"
        case crawl = "crawl_status"
        case remoteHost = "remote_peer_hostname"
        case entries = "entry"
        case data
        case metadata = "meta"
        case failures
        case lagSeconds = "lag_seconds"
        case checkpoint = "checkpoint_time"
        case isCheckpointDone = "checkpoint_completed"
    }
}

/// GD2 has all fields as text, and its client decodes nothing else.
extension GeorepWorker {
    public init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        func text(_ key: CodingKeys) throws -> String {
            try fields.decode(String.self, forKey: key)
        }
        func count(_ key: CodingKeys) throws -> Int { try Int(text(key)) ?? 0 }
        func time(_ key: CodingKeys) throws -> Int {
            let text = try text(key)
            return Int((try? Date(text, strategy: .iso8601))?.timeIntervalSince1970 ?? 0)
        }
        try self.init(
            host: text(.host), peerID: text(.peerID), brick: text(.brick), status: text(.status))
        (crawl, remoteHost) = try (text(.crawl), text(.remoteHost))
        (entries, data) = try (count(.entries), count(.data))
        (metadata, failures) = try (count(.metadata), count(.failures))
        (lastSynced, checkpoint) = try (time(.lastSynced), time(.checkpoint))
        lagSeconds = try fields.decodeIfPresent(Int.self, forKey: .lagSeconds)
        isCheckpointDone = try text(.isCheckpointDone) == "Yes"
    }

    public func encode(to encoder: any Encoder) throws {
        func time(_ seconds: Int) -> String {
            seconds == 0 ? "N/A" : Date(timeIntervalSince1970: Double(seconds)).ISO8601Format()
        }
        let texts: [CodingKeys: String] = [
            .host: host, .peerID: peerID, .brick: brick, .status: status, .crawl: crawl,
            .remoteHost: remoteHost, .entries: "\(entries)", .data: "\(data)",
            .metadata: "\(metadata)", .failures: "\(failures)", .lastSynced: time(lastSynced),
            .checkpoint: time(checkpoint), .isCheckpointDone: isCheckpointDone ? "Yes" : "No",
        ]
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encodeIfPresent(lagSeconds, forKey: .lagSeconds)
        for (key, text) in texts { try fields.encode(text, forKey: key) }
    }
}
