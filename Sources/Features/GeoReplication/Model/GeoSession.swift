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
    /// True from a snapshot restore until a resync has finished.
    package var isDiverged: Bool?
    /// When the unfinished resync was requested, in seconds since 1970.
    package var resyncSeconds: Int?
    /// The bricks with a lower index existed at the first start. Older versions do not record this,
    /// so their sessions get it after the upgrade.
    package var firstIndexEnd: Int?
    /// The time of the first start, in seconds since 1970. Older versions do not record this.
    package var firstStartSeconds: Int?

    package init(user: String, volume: String, volumeID: String, hosts: [String]) {
        (self.user, self.volume, self.volumeID, self.hosts) = (user, volume, volumeID, hosts)
    }

    /// True if only a resync may start the session.
    package var needsResync: Bool { isDiverged == true && resyncSeconds == nil }

    /// True if the session stops in a new epoch. Repeating a failback or a resync could destroy
    /// newer files at the other site.
    package var isOneTime: Bool { isFailback == true || resyncSeconds != nil }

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

    /// Whether a set's first crawl is known to be unfinished. A set that was added to a running
    /// session must not delay the rebalance that fills it. Its crawl finds the migrated files in
    /// its changelogs (`crawl_with_changelogs` in sitecustomize.py).
    package func isInFirstCrawl(
        of topology: Topology, _ lines: [GeoCalls.WorkerLine], leaving: Set<Int> = []
    ) -> Bool {
        guard let firstIndexEnd else { return false }
        return topology.subvolumes.contains { set in
            // The node of a replica may be down, so the other replicas decide.
            let known = lines.filter { line in
                line.remote == volumeID && set.contains { $0.index == line.brick }
            }
            let mayHoldFiles =
                state != .started
                || set.contains { $0.index < firstIndexEnd || leaving.contains($0.index) }
            return mayHoldFiles && !known.isEmpty
                && known.allSatisfy { $0.isUncrawled ?? ($0.worker.lastSynced == 0) }
        }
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
    /// Whether a key was accepted for this volume. Older versions do not record this.
    package var isSecondary: Bool?
    /// The IDs of the secondary volumes that deleted sessions have written to.
    package var formerSecondaries: [String]?
    /// For each former secondary, how many bricks had left the volume when its session ended.
    private var formerRemovals: [String: Int]?
    /// The IDs of the secondary volumes that have diverged and have no session.
    package var diverged: [String]?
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

    /// True if this session, or a deleted one, may have written to its secondary.
    package func hasWritten(_ session: GeoSession) -> Bool {
        session.state != .created || formerSecondaries?.contains(session.volumeID) == true
    }

    /// Removes a session, and keeps what a later session to the same secondary must know.
    package mutating func remove(secondary id: String, of volume: Volume) {
        guard let session = all.first(where: { $0.volumeID == id }) else { return }
        all.removeAll { $0.volumeID == id }
        if session.isDiverged == true { markDiverged(id) }
        if hasWritten(session), session.isFailback != true {
            let ids = Self.adding(id, to: formerSecondaries)
            var removals = formerRemovals ?? [:]
            if session.state != .created { removals[id] = Self.removals(from: volume) }
            formerSecondaries = ids
            formerRemovals = removals.filter { ids.contains($0.key) }
        }
    }

    /// Whether bricks, and their changelogs, have left since the last session to this secondary.
    /// Older versions recorded no count, so any brick that has ever left counts.
    package func hasLostBricks(of volume: Volume, since session: GeoSession) -> Bool {
        (formerRemovals?[session.volumeID] ?? 0) != Self.removals(from: volume)
    }

    /// An index is never reused.
    private static func removals(from volume: Volume) -> Int {
        volume.nextIndex - volume.topology.bricks.count
    }

    package mutating func markDiverged(_ id: String) { diverged = Self.adding(id, to: diverged) }

    private static let formerSecondariesMax = 64

    private static func adding(_ id: String, to ids: [String]?) -> [String] {
        let others: [String] = (ids ?? []).filter { $0 != id }
        return Array(others.suffix(formerSecondariesMax - 1)) + [id]
    }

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
            // Work from an earlier epoch must not resume because of an unrelated change. Nodes
            // recognize a task from before schema 5 by its ID.
            if let stored = volume.head.tasks?[Self.kind],
                GeoSessions(stored).all.contains(where: { $0.isOneTime && $0.state == .started })
            {
                task.id = stored.id
                task.epoch = stored.epoch
            }
            return task
        } catch {
            throw GD2Error(.internal, "cannot encode the geo-replication sessions: \(error)")
        }
    }
}
