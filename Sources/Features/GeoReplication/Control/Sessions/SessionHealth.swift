import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// The doctor's checks for sessions.
enum SessionHealth {
    static let healthCheck = HealthCheck(
        "geo-replication",
        codes: [
            "GEO_REPLICATION_BEHIND", "GEO_REPLICATION_DIVERGED", "GEO_REPLICATION_FAULTY",
            "RECORD_UNREADABLE",
        ],
        examine: SessionHealth.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let all = try await core.volumes()
        let unreadable = all.filter { GeoSessions(of: $0).isUnreadable == true }.map {
            FeatureFinding(
                code: "RECORD_UNREADABLE", isError: true, volume: $0.name,
                why:
                    "the volume's geo-replication settings are corrupt, "
                    + "or were saved by a newer version of gd2",
                next:
                    "if other nodes run a newer version, upgrade this node; otherwise, "
                    + "restore the cluster configuration from a store (etcd) snapshot",
                command: "glustercli cluster snapshot list"
            ).with(CheckGap())
        }
        let volumes = all.filter {
            $0.head.state == .started && !GeoSessions(of: $0).all.isEmpty
        }
        return await unreadable + volumes.gather { await examine($0, core) }
    }

    /// Returns at most one finding for each code.
    private static func examine(_ volume: Volume, _ core: any VolumeCore) async -> [FeatureFinding]
    {
        let sessions = GeoSessions(of: volume).all.filter { $0.state != .created || $0.needsResync }
        guard !sessions.isEmpty else { return [] }
        let bricks = volume.topology.bricks
        let answers = await core.query(GeoCalls.workers, volume.id, on: Set(bricks.map(\.peer)))
        let now = Int(Date.now.timeIntervalSince1970)
        var (faulty, behind) = ([FeatureFinding](), [FeatureFinding]())
        var diverged = SessionResync.finding(of: volume)
        for session in sessions {
            var lines: [Int: GeoCalls.WorkerLine] = [:]
            for brick in bricks {
                guard case .success(let all) = answers[brick.peer] else { continue }
                lines[brick.index] = all.first {
                    $0.remote == session.volumeID && $0.brick == brick.index
                }
            }
            diverged = diverged ?? skippedChanges(of: session, lines, volume, core)
            if let found = fault(of: session, lines, volume, core) {
                faulty.append(found)
            } else if session.isDiverged != true,
                let found = SessionBacklog(session, of: volume).finding(lines, now: now)
            {
                behind.append(found)
            }
        }
        return [faulty.first, diverged, behind.first, failedCheck(answers, volume, core)].compactMap
        { $0 }
    }

    private static func fault(
        of session: GeoSession, _ lines: [Int: GeoCalls.WorkerLine], _ volume: Volume,
        _ core: any VolumeCore
    ) -> FeatureFinding? {
        let faulty = volume.topology.bricks.filter { lines[$0.index]?.worker.status == "Faulty" }
        guard let first = faulty.first else { return nil }
        let others = faulty.count == 1 ? "" : " and \(faulty.count - 1) more"
        return FeatureFinding(
            code: "GEO_REPLICATION_FAULTY",
            isError: !lines.values.contains { $0.worker.status == "Active" }, volume: volume.name,
            why:
                "geo-replication to \(session.remote) is failing on "
                + "\(core.name(of: first))\(others)",
            next:
                "check that the secondary cluster is reachable, and see gsyncd.log under "
                + "/var/log/glusterfs/geo-replication on \(core.peerName(first.peer))",
            command: "glustercli geo-replication status \(volume.name)")
    }

    /// A brick keeps its count while its worker is passive, until the next resync.
    private static func skippedChanges(
        of session: GeoSession, _ lines: [Int: GeoCalls.WorkerLine], _ volume: Volume,
        _ core: any VolumeCore
    ) -> FeatureFinding? {
        let brick = volume.topology.bricks.first { lines[$0.index]?.worker.failures ?? 0 > 0 }
        guard let brick else { return nil }
        return FeatureFinding(
            code: "GEO_REPLICATION_DIVERGED", isError: false, volume: volume.name,
            why: "geo-replication to \(session.remote) skipped changes on \(core.name(of: brick))",
            next:
                "find the cause in gsyncd.log under /var/log/glusterfs/geo-replication on "
                + "\(core.peerName(brick.peer)), fix it, then resync",
            command: SessionResync.command(for: session, of: "\(volume.name)"))
    }

    /// Ignores nodes without online bricks, which are reported in a separate finding.
    private static func failedCheck(
        _ answers: [PeerID: Result<[GeoCalls.WorkerLine], GD2Error>], _ volume: Volume,
        _ core: any VolumeCore
    ) -> FeatureFinding? {
        let online = core.reportedOnline(of: volume)
        for brick in volume.topology.bricks where online.contains(brick.id) {
            guard case .failure(let error) = answers[brick.peer] else { continue }
            return FeatureFinding.notChecked(
                "geo-replication", of: volume.name, on: core.peerName(brick.peer),
                cause: error.message,
                command: "glustercli geo-replication status \(volume.name)")
        }
        return nil
    }
}
