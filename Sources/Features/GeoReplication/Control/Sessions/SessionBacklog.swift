import Feature
import FeatureAPI
import FeatureModel
import Formats
import GlusterModel
import VolumeOptions

/// Reports a session with changes that have waited too long to be copied.
struct SessionBacklog {
    /// Ten minutes at the default interval.
    private static let rolloversMax = 40.0

    private let session: GeoSession
    private let volume: Volume

    init(_ session: GeoSession, of volume: Volume) {
        (self.session, self.volume) = (session, volume)
    }

    /// A change always waits for the next changelog rollover, and for the worker's next poll.
    var limitSeconds: Int {
        let text = volume.options["changelog.rollover-time"] ?? ""
        let rollover = OptionKind.seconds(text) ?? 15
        let poll = session.options["change-interval"].flatMap { Int32($0) } ?? 5
        return Int(Self.rolloversMax * min(max(rollover, 1), 1e9)) + Int(poll)
    }

    /// `lines` is keyed by brick index, and `now` is in seconds since 1970.
    func finding(_ lines: [Int: GeoCalls.WorkerLine], now: Int) -> FeatureFinding? {
        let times = volume.topology.subvolumes.compactMap { copiedUntil($0, lines) }
        guard let oldest = times.filter({ $0 > 0 }).min(), now - oldest > limitSeconds
        else { return nil }
        let arguments = "\(volume.name) \(session.remote.shellWord)"
        var finding = FeatureFinding(
            code: "GEO_REPLICATION_BEHIND", isError: false, volume: volume.name,
            why: "geo-replication to \(session.remote) is \(Int64(now - oldest).durationText) "
                + "behind",
            next: "check whether the session is catching up; "
                + "if not, check the network and increase the sync-jobs option",
            command: "glustercli geo-replication status \(volume.name)")
        if session.state != .started {
            let verb = session.state == .paused ? "resume" : "start"
            finding.why += ", because the session is \(session.state.rawValue.lowercased())"
            finding.next = "\(verb) the session, or delete it if you no longer need it"
            finding.command = "glustercli geo-replication \(verb) \(arguments)"
        } else if session.options["rsync-options"]?.contains("--bwlimit") == true {
            finding.next = "remove or raise the session's bandwidth limit"
            finding.command = "glustercli geo-replication set \(arguments) rsync-options --reset"
        }
        return finding
    }

    /// Uses the brick whose worker is active, or was active last. The changelogs of the other
    /// bricks close at other times, so their last changelog can look uncopied forever.
    private func copiedUntil(_ set: ArraySlice<Brick>, _ lines: [Int: GeoCalls.WorkerLine]) -> Int?
    {
        // For a brick that is being removed, the time stops advancing on an idle volume.
        guard !set.contains(where: { volume.leaving.contains($0.index) }) else { return nil }
        let known = set.compactMap { lines[$0.index] }
        if let active = known.first(where: { $0.worker.status == "Active" }) {
            return active.copiedUntil
        }
        guard known.count == set.count else { return nil }
        return known.max { $0.worker.lastSynced < $1.worker.lastSynced }?.copiedUntil
    }
}
