import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel

extension ControlPart {
    static let repair = ControlPart(
        .repair, dependents: nil, credentials: nil, routes: RepairRoutes.all + [WhatIf.route],
        reconcilers: [RepairRunner().reconciler],
        checks: [RepairHealth.healthCheck, RepairHealth.layoutCheck])
}

/// Reports a pending or stopped repair, and layouts that one failure would take offline.
enum RepairHealth {
    static let healthCheck = HealthCheck(
        "automatic repair", codes: ["REPAIR_PENDING", "REPAIR_STOPPED"],
        examine: RepairHealth.examine)
    static let layoutCheck = HealthCheck(
        "volume layouts", codes: ["SINGLE_POINT_OF_FAILURE"], examine: RepairHealth.layouts)

    @Sendable static func layouts(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        let check = LayoutCheck(try await core.peers())
        return volumes.compactMap(check.finding)
    }

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let volumes = try await core.volumes()
        guard let first = volumes.first(where: \.hasBricksOnDevices) else { return [] }
        let record = try await RepairRecord(core)
        guard let config = record.config, let status = record.status else { return [] }
        guard let stop = status.stop else {
            let nodes = Set(try await core.peers().values.map(\.name))
            let now = ServiceClock.system.unixMs() / 1_000
            return status.failures.map { failure -> FeatureFinding in
                var finding = pending(failure, config, under: first.name, unixSeconds: now)
                finding.node = nodes.contains(failure.name) ? failure.name : nil
                return finding
            }
        }
        guard let volume = volumes.first(where: { $0.id == stop.volume })
        else { return [] }
        var stopped = FeatureFinding(
            code: "REPAIR_STOPPED", isError: false, volume: volume.name,
            why: "automatic repair has stopped: \(stop.blocker.reason)", next: stop.blocker.next,
            command: stop.blocker.command)
        stopped.fix = stop.blocker.fix
        return [stopped]
    }

    private static func pending(
        _ failure: RepairRecord.Failure, _ config: RepairConfig, under volume: VolumeName,
        unixSeconds now: Int64
    ) -> FeatureFinding {
        let left = Int64(config.afterSeconds) &- max(0, now &- failure.since)
        let time = left > 0 ? "in \(left.durationText)" : "as soon as possible"
        var finding = FeatureFinding(
            code: "REPAIR_PENDING", isError: false, volume: volume,
            why: "automatic repair will try to rebuild \(failure.bricks.counted("brick")) of "
                + "\(failure.name) on other devices \(time)",
            next:
                "to keep the bricks in place, bring \(failure.name) back online or run glustercli "
                + "repair disable. To see where they would go, run",
            command: "glustercli repair plan")
        finding.isClusterWide = true
        return finding
    }
}

extension Volume {
    var hasBricksOnDevices: Bool { topology.bricks.contains { $0.space != nil } }
}
