import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

extension ControlPart {
    static let exports = ControlPart(
        .exports, dependents: ExportDependents(), credentials: SMBCredentials(),
        routes: ExportRoutes.all,
        admission: ExportAdmission(),
        reconcilers: [GatewayMembers.reconciler],
        checks: [ExportHealth.healthCheck, OpenVolumes.healthCheck])
}

struct ExportAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        switch change {
        case .options(let volume, let after):
            var changed = volume
            changed.options = after
            try await reviewOptions(from: volume, to: changed, core)
        case .brickRemoval(let removal):
            guard removal.kind == .fewerCopies, removal.volume.isSharedStorage,
                removal.volume.topology.bricks.count - removal.bricks.count < 3
            else { break }
            try await requireUnused(removal.volume, to: "remove replicas of", core)
        case .maintenance(let peer): try await reviewMaintenance(of: peer, core)
        case .moreCopies, .moreSets: break
        }
        return []
    }

    private func requireUnused(_ storage: Volume, to verb: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        if let gateway = try await ExportRecords.ifAny(core)?.sortedGateways.first {
            throw gateway.refusal(to: verb, storage)
        }
    }

    private func reviewOptions(from old: Volume, to new: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        if old.isSharedStorage, FailoverOptions.hasMajorityQuorum(old),
            !FailoverOptions.hasMajorityQuorum(new)
        {
            try await requireUnused(old, to: "lower the quorum of", core)
        }
        func showsSnapshots(_ volume: Volume) -> Bool {
            volume.options["features.uss"] == "on" && volume.hasDefaultSnapshotDirectory
        }
        guard showsSnapshots(old), !showsSnapshots(new),
            let records = try await ExportRecords.ifAny(core)
        else { return }
        let exports = records.exports(of: old).filter(\.previousVersions)
        guard exports.isEmpty else {
            throw GD2Error(
                .conflict,
                "cannot disable or rename the .snaps directory of volume \(old.name): "
                    + "it provides Windows Previous Versions for \(exports.listed); "
                    + "run glustercli export set EXPORT --no-previous-versions first")
        }
    }

    /// The node itself releases its addresses before it stops its bricks.
    private func reviewMaintenance(of peer: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let gateways = try await ExportRecords.ifAny(core)?.gateways(on: peer) ?? []
        guard !gateways.isEmpty else { return }
        for state in await GatewayState.all(gateways, core) where state.active ?? peer == peer {
            guard !state.reports.keys.contains(where: { $0 != peer && state.canTakeOver($0) })
            else { continue }
            throw GD2Error(
                .conflict,
                "cannot put \(core.peerName(peer)) into maintenance: no other node can take over "
                    + "gateway \(state.gateway.name); see glustercli gateway show "
                    + "\(state.gateway.name)")
        }
    }
}
