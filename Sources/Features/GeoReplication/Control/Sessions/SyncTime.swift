import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// gsyncd keeps its position on each brick under the IDs of both volumes, so the position outlives
/// the session. A new session would resume there and skip all older files.
enum SyncTime {
    /// Call this before a session's first start. A deleted session's position is valid only if each
    /// set has one and no set has left, because files can migrate while there is no session.
    static func resetIfIncomplete(
        of session: GeoSession, on volume: Volume, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let sessions = GeoSessions(of: volume)
        guard session.state == .created, session.isFailback != true else { return }
        let answers = await core.query(
            GeoCalls.workers, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        let lines = answers.values.flatMap { (try? $0.get()) ?? [] }
        let crawled = lines.filter { $0.remote == session.volumeID && $0.isUncrawled != true }
        // Only the bricks know of a session that glusterd or an older version deleted.
        guard sessions.hasWritten(session) || !crawled.isEmpty else { return }
        let isComplete = volume.topology.subvolumes.allSatisfy { set in
            crawled.contains { line in set.contains { $0.index == line.brick } }
        }
        if isComplete, !sessions.hasLostBricks(of: volume, since: session) { return }
        try await reset(of: session, on: volume, core)
    }

    static func reset(of session: GeoSession, on volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let remote = VolumeID(session.volumeID) else { return }
        let answers = await core.perform(
            GeoCalls.resetSyncTime,
            GeoCalls.Reset(volume: volume.id, remote: remote, session: session),
            on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(
            answers, or: "cannot reset the geo-replication sync time of volume \(volume.name)")
    }
}
