import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// gsyncd keeps its position on each brick under the IDs of both volumes, so the position outlives
/// the session. A new session would resume there and skip all older files.
enum SyncTime {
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
