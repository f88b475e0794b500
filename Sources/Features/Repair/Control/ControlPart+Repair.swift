import Feature
import FeatureAPI
import FeatureModel
import GlusterModel

extension ControlPart {
    static let repair = ControlPart(
        .repair, routes: RepairRoutes.all + [WhatIf.route],
        reconcilers: [RepairRunner().reconciler], examine: RepairHealth.examine)
}

/// Reports a stopped repair, and layouts that one failure would take offline.
enum RepairHealth {
    @Sendable static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        // The doctor has its own findings for a store that cannot be read.
        guard let volumes = try? await core.volumes(), let peers = try? await core.peers() else {
            return []
        }
        let check = LayoutCheck(peers)
        let layouts = volumes.compactMap(check.finding)
        guard volumes.contains(where: \.hasBricksOnDevices),
            let record = try? await RepairRecord(core), record.config != nil,
            let stop = record.status?.stop,
            let volume = volumes.first(where: { $0.id == stop.volume })
        else { return layouts }
        let stopped = FeatureFinding(
            code: "REPAIR_STOPPED", isError: false, volume: volume.name,
            why: "automatic repair has stopped: \(stop.blocker.reason)", next: stop.blocker.next,
            command: stop.blocker.command)
        return [stopped] + layouts
    }
}

extension Volume {
    var hasBricksOnDevices: Bool { topology.bricks.contains { $0.space != nil } }
}
