import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

struct SessionAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        switch change {
        case .brickRemoval(let removal):
            if removal.kind != .stop, removal.acceptedLoss == .nothing {
                try GeoSessions(of: removal.volume).requireReadable(of: removal.volume)
            }
            return try await Self.review(removal, core) + Self.reviewBacklog(removal, core)
        case .moreCopies, .moreSets, .options, .maintenance: return []
        }
    }

    /// The changelogs leave with a set, and moving its files away is not logged (GlusterFS
    /// xlators/features/changelog/src/changelog-helpers.h, `CHANGELOG_NOT_ACTIVE_THEN_GOTO`).
    /// So each session must have copied everything up to the time when the set became empty.
    private static func review(_ removal: BrickRemoval, _ core: any VolumeCore)
        async throws(GD2Error) -> [String]
    {
        let volume = removal.volume
        // A session that has never started, or needs a resync, begins with a crawl of all files.
        let sessions = GeoSessions(of: volume).all.filter {
            $0.state != .created && !$0.needsResync
        }
        guard removal.kind == .wholeSets, !sessions.isEmpty else { return [] }
        let answers = await core.query(
            GeoCalls.workers, volume.id, on: Set(removal.bricks.map(\.peer)))
        // An unreachable node adds no lines, so its sets count as not copied.
        let lines = answers.values.flatMap { (try? $0.get()) ?? [] }
        var losses: [String] = []
        for session in sessions {
            let own = lines.filter { $0.remote == session.volumeID }
            guard let set = removal.sets.first(where: { !isCopied($0, own) }) else { continue }
            let places = set.map(core.name(of:)).joined(separator: ", ")
            guard removal.acceptedLoss == .nothing else {
                losses.append("changes on \(places) may never be copied to \(session.remote)")
                continue
            }
            let next =
                session.state == .started
                ? "wait for the session to catch up "
                    + "(glustercli geo-replication status \(volume.name))"
                : "\(session.state == .paused ? "resume" : "start") the session and let it catch up"
            throw GD2Error(
                .conflict,
                "cannot remove \(places) from volume \(volume.name): "
                    + "some changes have not been copied to \(session.remote) yet; "
                    + "\(next), or pass "
                    + "--discard-data to remove the bricks without copying those changes")
        }
        return losses
    }

    /// A brick without a report makes the result false.
    private static func isCopied(_ set: [Brick], _ lines: [GeoCalls.WorkerLine]) -> Bool {
        let own = lines.filter { line in set.contains { $0.index == line.brick } }
        let ends = set.compactMap { brick in own.first { $0.brick == brick.index }?.emptiedAt }
        guard ends.count == set.count, let end = ends.max() else { return false }
        return own.contains { $0.copiedUntil ?? 0 > end }
    }

    /// Four changelog rollovers at the default interval.
    private static let lagSecondsMax = 60

    /// The new, empty brick takes over the active worker, which skips the old brick's backlog.
    private static func reviewBacklog(_ removal: BrickRemoval, _ core: any VolumeCore)
        async throws(GD2Error) -> [String]
    {
        let volume = removal.volume
        let sessions = GeoSessions(of: volume).all.filter { $0.state == .started }
        guard [.replacement, .resetStart].contains(removal.kind), !sessions.isEmpty
        else { return [] }
        let answers = await core.query(
            GeoCalls.workers, volume.id, on: Set(removal.bricks.map(\.peer)))
        let lines = answers.values.flatMap { (try? $0.get()) ?? [] }
        let isBehind = sessions.contains { session in
            removal.bricks.contains { brick in
                let worker = lines.first {
                    $0.remote == session.volumeID && $0.brick == brick.index
                }?.worker
                // An assigned worker that is faulty or unreachable has an unknown backlog.
                let isActive =
                    worker?.status == "Active" || session.active?.contains(brick.index) == true
                return isActive && (worker?.lagSeconds ?? .max) > lagSecondsMax
            }
        }
        guard isBehind else { return [] }
        let places = removal.bricks.map(core.name(of:)).joined(separator: ", ")
        guard removal.acceptedLoss == .nothing else {
            return [
                "deletions and renames on \(places) may never be applied to the secondary volume"
            ]
        }
        throw GD2Error(
            .conflict,
            "cannot remove \(places) from volume \(volume.name): geo-replication has not copied "
                + "the brick's changes yet; wait for the session to catch up (glustercli "
                + "geo-replication status \(volume.name)), or pass --discard-data to continue "
                + "without copying those changes")
    }
}
