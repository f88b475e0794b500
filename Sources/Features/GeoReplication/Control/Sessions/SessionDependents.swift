import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// The sessions from a volume, and the sessions that other sites have to it.
struct SessionDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        let sessions = GeoSessions(of: volume)
        try sessions.requireReadable(of: volume)
        var found = sessions.all.map {
            Self.session($0, of: volume.name, hasWritten: sessions.hasWritten($0))
        }
        if sessions.isSecondary == true || sessions.users != nil {
            found.append(Self.secondary(volume.name))
        }
        return found
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        let sessions = GeoSessions(of: volume)
        try sessions.requireReadable(of: volume)
        var found: [AccessInfo] = sessions.all.map {
            AccessInfo("geo-session", $0.remote, admits: "the clients of that secondary volume")
        }
        if sessions.isSecondary == true || sessions.users != nil {
            let accounts: [String] = ["root"] + (sessions.users ?? [])
            let admits = "sites with an SSH key accepted for " + accounts.joined(separator: " or ")
            found.append(AccessInfo("geo-secondary", "\(volume.name)", admits: admits))
        }
        return found
    }

    /// Workers follow their bricks, and ``SessionAdmission`` checks their backlog.
    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] { [] }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    { [] }

    private static func session(_ session: GeoSession, of volume: VolumeName, hasWritten: Bool)
        -> VolumeDependent
    {
        let subject = "geo-replication to \(session.remote)"
        let resync = SessionResync.command(for: session, of: "\(volume)")
        // gsyncd keeps a session's state under the volume's name.
        let refusal = GD2Error(
            .conflict,
            "cannot rename volume \(volume): "
                + "its geo-replication sessions use the current name; delete the sessions first")
        return VolumeDependent("geo-session", session.remote) { change in
            switch change {
            case .stop: return .pauses("\(subject) would pause until the volume is started")
            case .delete: return .lost("\(subject) would end; the secondary would keep its files")
            case .rename: return .blocks(refusal)
            case .restore:
                guard hasWritten else { return .unaffected }
                return .pauses(
                    "\(subject) would pause, and the secondary would keep the newer writes, "
                        + "until you run \(resync)")
            case .newGraph: return .follows("\(subject) would continue with the new bricks")
            }
        }
    }

    private static func secondary(_ volume: VolumeName) -> VolumeDependent {
        let subject = "geo-replication from another site to volume \(volume)"
        return VolumeDependent("geo-secondary", "\(volume)") { change in
            switch change {
            case .stop: return .pauses("\(subject) would pause until the volume is started")
            case .delete: return .lost("\(subject) would end")
            case .rename:
                return .pauses(
                    "\(subject) could fail until you stop its session and repeat glustercli "
                        + "geo-replication create with the new name and --force")
            case .restore:
                return .lost(
                    "\(subject) would not resend the lost changes; run glustercli "
                        + "geo-replication resync at the primary site afterwards")
            case .newGraph: return .follows("\(subject) would continue with the new bricks")
            }
        }
    }
}
