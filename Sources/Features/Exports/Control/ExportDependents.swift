import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// Exports depend on their volumes. Gateways depend on shared storage and on their nodes.
///
/// glusterd removes the export when its volume stops (glusterd-volume-ops.c,
/// `glusterd_op_stage_stop_volume`). gd2 pauses the export instead.
struct ExportDependents: Dependents {
    func of(_ volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [VolumeDependent] {
        guard let records = try await ExportRecords.ifAny(core) else { return [] }
        if volume.isSharedStorage {
            return records.sortedGateways.map { Self.dependent($0, on: volume) }
        }
        let exports = records.exports(of: volume)
        guard !exports.isEmpty else { return [] }
        let canPause = try await Self.isGateOpen(core)
        return exports.map { export in
            let name = "export \(export.name)"
            let clients = Self.pausedClients(of: export, on: volume, records)
            return VolumeDependent("export", "\(export.name)") { change in
                switch (change, canPause) {
                case (.delete, _), (.stop, false), (.rename, false), (.restore, false):
                    return .blocks(
                        GD2Error(
                            .conflict,
                            "cannot \(change.rawValue) volume \(volume.name): it is used by "
                                + "\(exports.listed); delete the volume's exports first "
                                + "(glustercli export delete EXPORT)"))
                case (.stop, true):
                    return .pauses("\(name) would pause until the volume is started\(clients)")
                case (.restore, true):
                    return .pauses(
                        "\(name) would serve the restored files once the volume is started; "
                            + "first stop the programs that have its files open")
                case (.rename, true): return .follows("\(name) would keep its name and clients")
                case (.newGraph, _):
                    let restart = "; the gateway's NFS clients may pause to reclaim their locks"
                    return .follows(
                        "\(name) would use the new set of bricks" + (export.nfs ? restart : ""))
                }
            }
        }
    }

    func access(to volume: Volume, _ core: any VolumeCore) async throws(GD2Error) -> [AccessInfo] {
        let exports: [Export] = try await ExportRecords.ifAny(core)?.exports(of: volume) ?? []
        return exports.flatMap(\.accessInfos)
    }

    func of(_ node: PeerID, _ core: any VolumeCore) async throws(GD2Error) -> [NodeDependent] {
        let gateways = try await ExportRecords.ifAny(core)?.gateways(on: node) ?? []
        guard !gateways.isEmpty else { return [] }
        let peer = core.peerName(node)
        let follows = try await Self.isGateOpen(core)
        return gateways.map { gateway in
            NodeDependent("gateway", "\(gateway.name)") { change in
                switch change {
                case .stop:
                    guard gateway.peers.count > 1 else {
                        return .pauses(
                            "gateway \(gateway.name) has no other node, so its exports would be "
                                + "unavailable during the maintenance")
                    }
                    return .follows("gateway \(gateway.name) would run on its other nodes")
                case .replace where follows:
                    return .follows("gateway \(gateway.name) would run on the new node")
                case .replace, .remove:
                    return .blocks(
                        GD2Error(
                            .notAllowed,
                            "cannot \(change.rawValue) node \(peer): it belongs to gateway "
                                + "\(gateway.name); remove the node from the gateway first "
                                + "(glustercli gateway set \(gateway.name) --nodes REMAINING_NODES)"
                        ))
                }
            }
        }
    }

    func of(_ device: DeviceUse, _ core: any VolumeCore) async throws(GD2Error) -> [DeviceDependent]
    { [] }

    /// An older gd2-brickd does not pause exports, and an older gd2-rest does not find the exports
    /// of a renamed volume.
    static func isGateOpen(_ core: any VolumeCore) async throws(GD2Error) -> Bool {
        do { try await core.require(.dependents) } catch {
            guard error.code == .conflict else { throw error }
            return false
        }
        return true
    }

    private static func dependent(_ gateway: ExportGateway, on storage: Volume) -> VolumeDependent {
        VolumeDependent("gateway", "\(gateway.name)") { change in
            switch change {
            case .stop, .delete, .rename, .restore:
                return .blocks(gateway.refusal(to: change.rawValue, storage))
            case .newGraph:
                return .follows("gateway \(gateway.name) would use the new set of bricks")
            }
        }
    }

    /// The agent restarts Ganesha when an export resumes, so that clients reclaim their state
    /// (Agent/holds.py).
    private static func pausedClients(
        of export: Export, on volume: Volume, _ records: ExportRecords
    ) -> String {
        guard export.nfs else { return "" }
        let sharesServer = records.exports.values.contains {
            $0.nfs && $0.gateway == export.gateway && !volume.allNames.contains($0.volume)
        }
        guard sharesServer else { return "; hard NFS mounts would wait" }
        return "; hard NFS mounts would wait, and at the start, all NFS clients of gateway "
            + "\(export.gateway) would pause to reclaim their locks"
    }
}

extension ExportGateway {
    func refusal(to verb: String, _ storage: Volume) -> GD2Error {
        GD2Error(
            .conflict,
            "cannot \(verb) volume \(storage.name): gateway \(name) stores its state on this "
                + "volume; delete all gateways first")
    }
}
