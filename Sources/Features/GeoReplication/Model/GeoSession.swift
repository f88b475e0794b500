package import FeatureAPI
package import FoundationEssentials
package import GD2Error
package import GlusterModel

/// The stored record of a geo-replication session.
package struct GeoSession: Hashable, Sendable, Codable {
    package var user: String
    package var volume: String
    package var volumeID: String
    /// The hosts of the secondary volume's bricks.
    package var hosts: [String]
    package var state = GeorepSession.State.created
    /// gsyncd options, keyed by name.
    package var options: [String: String] = [:]
    /// The indices of the bricks with an active worker. If a set has none, GlusterFS chooses one.
    package var active: [Int]?
    package var isFailback: Bool?

    package init(user: String, volume: String, volumeID: String, hosts: [String]) {
        (self.user, self.volume, self.volumeID, self.hosts) = (user, volume, volumeID, hosts)
    }

    /// The secondary's address in gsyncd's format, such as `h4::copy`.
    package var remote: String {
        (user == "root" ? "" : user + "@") + "\(hosts.first ?? "")::\(volume)"
    }

    /// Whether `text` refers to this session, by the secondary's ID, name or `[USER@]HOST::VOLUME`.
    package func isCalled(_ text: String) -> Bool {
        if text.lowercased() == volumeID || text == volume { return true }
        guard let address = try? RemoteAddress(text) else { return false }
        return address.user == user && address.volume == volume && hosts.contains(address.host)
    }

    /// The daemon kind of this session's worker on `brick`.
    package func workerKind(on brick: Brick) -> String {
        "\(GeoSessions.kind)-\(volumeID.prefix(8))-\(brick.index)"
    }
}

/// All sessions of a volume. They are stored in the volume's task, from which each node derives the
/// workers to run.
package struct GeoSessions: Hashable, Sendable, Codable {
    package static let kind = "geo-replication"
    /// What glusterd sets on a primary volume (glusterd-geo-rep.c, glusterd_op_gsync_create).
    /// Without them, a volume that is itself a copy would ignore clients other than gsyncd.
    package static let volumeOptions: [String: String?] = [
        "geo-replication.indexing": "on", "geo-replication.ignore-pid-check": "on",
        "changelog.changelog": "on",
    ]

    package var all: [GeoSession] = []
    /// The non-root users that other sites use to replicate to this volume.
    package var users: [String]?
    /// Whether a failover has promoted this secondary to primary.
    package var isPromoted: Bool?
    /// Set if the stored sessions cannot be decoded. Never stored.
    package private(set) var isUnreadable: Bool?

    package init(of volume: Volume) { self.init(volume.head.tasks?[Self.kind]) }

    package init(_ task: VolumeTask?) {
        // Keep this path fast, because it runs for every volume on every change.
        guard let text = task?.command else { return }
        do { self = try JSONDecoder().decode(GeoSessions.self, from: Data(text.utf8)) } catch {
            isUnreadable = true
        }
    }

    package init() {}

    package func requireReadable(of volume: Volume) throws(GD2Error) {
        guard isUnreadable == true else { return }
        throw GD2Error(
            .unavailable,
            "cannot read the geo-replication sessions of volume \(volume.name); for details, run "
                + "glustercli doctor")
    }

    /// Without these options, workers stay active and copy nothing (GlusterFS glusterd-volgen.c,
    /// `glusterd_check_geo_rep_configured`).
    package static func requiredOptions(_ volume: Volume) -> [String: String] {
        let sessions = GeoSessions(of: volume)
        if sessions.isUnreadable == true {
            return volumeOptions.mapValues { _ in
                "cannot check whether geo-replication needs this option, "
                    + "because the volume's geo-replication sessions cannot be read"
            }
        }
        guard let session = sessions.all.first else { return [:] }
        return volumeOptions.mapValues { _ in
            "geo-replication to \(session.remote) requires this option; delete that "
                + "geo-replication session first"
        }
    }

    package func task(for volume: Volume, now: Date) throws(GD2Error) -> VolumeTask {
        try requireReadable(of: volume)
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        do {
            let text = String(decoding: try encoder.encode(self), as: UTF8.self)
            let nowMs = Int64(now.timeIntervalSince1970 * 1_000)
            var task = VolumeTask(
                id: "\(nowMs)", command: text, startedMs: nowMs, for: volume.topology)
            // The job's state is derived from this flag.
            task.isStopped = !all.contains { $0.state == .started || $0.state == .created }
            return task
        } catch {
            throw GD2Error(.internal, "cannot encode the geo-replication sessions: \(error)")
        }
    }
}
