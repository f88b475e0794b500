import Feature
import FeatureAPI
import FeatureModel
import GlusterModel

/// The doctor's checks for sessions.
enum SessionHealth {
    @Sendable static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let all = try? await core.volumes() else { return [] }
        let unreadable = all.filter { GeoSessions(of: $0).isUnreadable == true }.map {
            FeatureFinding(
                code: "RECORD_UNREADABLE", isError: true, volume: $0.name,
                why:
                    "the volume's geo-replication settings are corrupt, "
                    + "or were saved by a newer version of gd2",
                next:
                    "upgrade this node if other nodes run a newer version, or restore a store "
                    + "snapshot",
                command: "glustercli cluster snapshot list")
        }
        let volumes = all.filter {
            $0.head.state == .started && !GeoSessions(of: $0).all.isEmpty
        }
        return await unreadable
            + core.findings(of: volumes) { volume in
                await SessionReport(volume, core).all().lazy.compactMap { finding(of: $0, volume) }
                    .first
            }
    }

    private static func finding(
        of session: GeorepSession, _ volume: Volume
    ) -> FeatureFinding? {
        let faulty = session.workers.filter { $0.status == "Faulty" }
        guard let first = faulty.first else { return nil }
        let others = faulty.count == 1 ? "" : " and \(faulty.count - 1) more"
        return FeatureFinding(
            code: "GEO_REPLICATION_FAULTY",
            isError: !session.workers.contains { $0.status == "Active" }, volume: volume.name,
            why:
                "geo-replication to \(session.remote) is failing on "
                + "\(first.host):\(first.brick)\(others)",
            next:
                "check that the secondary is reachable, and see gsyncd.log under "
                + "/var/log/glusterfs/geo-replication on \(first.host)",
            command: "glustercli geo-replication status \(volume.name)")
    }
}
