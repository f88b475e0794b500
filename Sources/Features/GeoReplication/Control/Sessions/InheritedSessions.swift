import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// glusterd's sessions continue where they were: bricks know how far they have come. The other site
/// has accepted the keys of all nodes, so one of them serves as the volume's.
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
                "volume \(volume.name) is geo-replicated, but geo-replication/secret.pem is "
                    + "missing in glusterd's folder"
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
