import FoundationEssentials

/// The worker that copies the changes of one brick. Counts are decimal strings.
///
/// Follows GlusterD2, which has no `lag_seconds`.
public struct GeorepWorker: Hashable, Sendable, Codable {
    /// Host of the brick.
    public var host: String
    /// Peer ID of the brick's node.
    public var peerID: String
    /// Path of the brick.
    public var brick: String
    /// `Active`, `Passive` (another brick of the subvolume is active), `Initializing...`, `Faulty`,
    /// `Created`, `Paused`, `Stopped`, or `Unknown` if the node is unreachable.
    public var status: String
    /// Time up to which all changes have been copied (RFC 3339, UTC), or `N/A` if unknown.
    public var lastSynced: Int
    /// How the worker finds changes, such as `Hybrid Crawl`, `History Crawl` or `Changelog Crawl`.
    public var crawl: String
    /// The secondary node that the worker is connected to. Empty if unknown.
    public var remoteHost: String
    /// Number of pending entry operations, such as creations and renames.
    public var entries: Int
    /// Number of pending changes to file contents.
    public var data: Int
    /// Number of pending changes to file attributes.
    public var metadata: Int
    /// Number of changes that could not be copied.
    public var failures: Int
    /// Time of the checkpoint (RFC 3339, UTC), or `N/A` if none is set.
    public var checkpoint: Int
    /// `Yes` if all changes up to the checkpoint have been copied, otherwise `No`.
    public var isCheckpointDone: Bool
    /// All changes older than this many seconds have been copied. Present only for active workers.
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

/// GlusterD2 encodes every field as a string, and its client cannot decode other types.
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
