import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// Imports glusterd's sessions. They resume where they stopped, because the sync time is stored on
/// the bricks. The secondary already accepts every node's key, so one of those becomes the volume's
/// key.
enum InheritedSessions {
    static func convert(_ legacy: GlusterdLegacy, _ volume: Volume) throws(GD2Error)
        -> @Sendable (RouteCall, any VolumeCore) async throws(GD2Error) -> Void
    {
        guard let first = legacy.sessions.first, volume.head.tasks?[GeoSessions.kind] == nil else {
            return { _, _ in }
        }
        guard !first.secretKey.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot import the geo-replication sessions of volume \(volume.name): "
                    + "geo-replication/secret.pem is missing from glusterd's directory"
            )
        }
        var sessions = GeoSessions()
        for old in legacy.sessions {
            let remote = try RemoteAddress(old.remote)
            var session = GeoSession(
                user: remote.user, volume: remote.volume, volumeID: old.remoteID,
                hosts: [remote.host])
            session.state = GeorepSession.State(rawValue: old.state) ?? .stopped
            for (name, value) in old.options {
                session.options =
                    (try? GeoOption.changed(session.options, by: [name: value])) ?? session.options
            }
            sessions.all.append(session)
        }
        let key = GeoKeyPair(secret: first.secretKey, open: first.publicKey)
        return { [sessions] call, core throws(GD2Error) in
            try await core.setRecords(
                [GeoKeyPair.record: GeoKeyPair?.some(key)], GeoSessions.kind, of: volume)
            // Don't choose active workers yet: glusterd's workers would ignore the choice.
            try await core.setGeoTask(sessions.task(for: volume, now: .now), of: volume, for: call)
        }
    }
}
