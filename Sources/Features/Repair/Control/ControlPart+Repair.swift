import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

extension ControlPart {
    static let repair = ControlPart(
        .repair, dependents: nil, routes: RepairRoutes.all + [WhatIf.route],
        reconcilers: [RepairRunner().reconciler],
        checks: [RepairHealth.healthCheck, RepairHealth.layoutCheck])
}

/// Reports a stopped repair, and layouts that one failure would take offline.
enum RepairHealth {
    static let healthCheck = HealthCheck(
        "automatic repair", codes: ["REPAIR_STOPPED"], examine: RepairHealth.examine)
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
        guard volumes.contains(where: \.hasBricksOnDevices) else { return [] }
        let record = try await RepairRecord(core)
        guard record.config != nil, let stop = record.status?.stop,
            let volume = volumes.first(where: { $0.id == stop.volume })
        else { return [] }
        let stopped = FeatureFinding(
            code: "REPAIR_STOPPED", isError: false, volume: volume.name,
            why: "automatic repair has stopped: \(stop.blocker.reason)", next: stop.blocker.next,
            command: stop.blocker.command)
        return [stopped]
    }
}

extension Volume {
    var hasBricksOnDevices: Bool { topology.bricks.contains { $0.space != nil } }
}
