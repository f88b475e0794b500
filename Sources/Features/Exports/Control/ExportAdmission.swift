import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

extension ControlPart {
    static let exports = ControlPart(
        .exports, dependents: nil, routes: ExportRoutes.all, admission: ExportAdmission(),
        checks: [ExportHealth.healthCheck])
}

/// glusterd removes the export when its volume stops (glusterd-volume-ops.c,
/// `glusterd_op_stage_stop_volume`). gd2 refuses instead. That also prevents a snapshot restore,
/// which needs a stopped volume.
struct ExportAdmission: Admission {
    func review(_ change: VolumeChange, _ core: any VolumeCore) async throws(GD2Error) -> [String] {
        switch change {
        case .stop(let volume): try await requireUnused(volume, to: "stop", core)
        case .deletion(let volume): try await requireUnused(volume, to: "delete", core)
        case .rename(let volume): try await requireUnused(volume, to: "rename", core)
        case .options(let volume, let after):
            var changed = volume
            changed.options = after
            try await reviewOptions(from: volume, to: changed, core)
        case .brickRemoval(let removal):
            guard removal.kind == .fewerCopies, removal.volume.isSharedStorage,
                removal.volume.topology.bricks.count - removal.bricks.count < 3
            else { break }
            try await requireUnused(removal.volume, to: "remove replicas of", core)
        case .peerRemoval(let peer):
            guard let gateway = try await gateways(on: peer, core).first else { break }
            throw GD2Error(
                .notAllowed,
                "cannot remove node \(core.peerName(peer)): it belongs to gateway \(gateway.name); "
                    + "remove the node from the gateway first "
                    + "(glustercli gateway set \(gateway.name) --nodes REMAINING_NODES)")
        case .maintenance(let peer): try await reviewMaintenance(of: peer, core)
        case .moreCopies, .moreSets: break
        }
        return []
    }

    private func requireUnused(_ volume: Volume, to verb: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let records = try await ExportRecords.ifAny(core) else { return }
        let refusal = "cannot \(verb) volume \(volume.name)"
        if volume.isSharedStorage, let gateway = records.sortedGateways.first {
            throw GD2Error(
                .conflict,
                "\(refusal): gateway \(gateway.name) stores its state on this volume; delete all "
                    + "gateways first"
            )
        }
        let exports = records.exports.values.filter { $0.volume == volume.name }
        guard exports.isEmpty else {
            throw GD2Error(
                .conflict,
                "\(refusal): it is used by \(exports.listed); "
                    + "delete the volume's exports first (glustercli export delete EXPORT)"
            )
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
        let exports = records.exports.values.filter { $0.volume == old.name && $0.previousVersions }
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
        let gateways = try await gateways(on: peer, core)
        guard !gateways.isEmpty else { return }
        for state in await GatewayState.all(gateways, core) where state.active ?? peer == peer {
            guard !state.reports.contains(where: { $0.key != peer && $0.value.state == .standby })
            else { continue }
            throw GD2Error(
                .conflict,
                "cannot put \(core.peerName(peer)) into maintenance: no other node can take over "
                    + "gateway \(state.gateway.name); see glustercli gateway show "
                    + "\(state.gateway.name)")
        }
    }

    private func gateways(on peer: PeerID, _ core: any VolumeCore) async throws(GD2Error)
        -> [ExportGateway]
    {
        try await ExportRecords.ifAny(core)?.sortedGateways.filter { $0.peers.contains(peer) } ?? []
    }
}
