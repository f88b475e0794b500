import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Completes the nodes of a cluster that was restored after the loss of every system disk.
enum RestoredNode {
    /// A brick that was replaced or deleted after the snapshot looks like a lost brick.
    static let advice: String =
        "the restored store (etcd) may list former bricks, so do not erase or discard anything "
        + "yet; first run glustercli peer replace for the other nodes, then glustercli volume "
        + "recover, and stop and delete any volume that was deleted after the snapshot"

    /// The first node has taken its ID from the snapshot, so no `peer replace` starts its job.
    static let reconciler = ControlReconciler(
        "restored-node", summary: "Starts the bricks of the node that restored a lost cluster.",
        schedule: .afterChanges(.seconds(2)), deadline: .seconds(120)
    ) { context in
        let (id, core) = ("\(context.node)", context.core)
        guard try await core.peers()[context.node]?.restoration == .first,
            try await ReplacementOrder.table.current(core)[id] == nil
        else { return [] }
        let run = ReconcilerRun {
            let call = RouteCall(caller: Feature.nodeReplacement.name, parameters: ["peer": id])
            _ = try await ReplacementStart(PeerReplaceReq(replacement: id), call, core)
                .start(for: call)
        }
        return [run]
    }

    /// Every brick of shared storage was on a system disk, so no replica can be a heal source. An
    /// empty brick is like one that has been offline since the volume was created.
    static func recreateSharedStorage(of peer: PeerID, _ core: any VolumeCore) async throws {
        for (volume, brick) in try await core.hostedBricks(of: peer) where volume.isSharedStorage {
            _ = try await core.send(
                NodeReplacementCalls.recreateSharedBrick, volume.id, to: peer,
                or: "cannot create brick \(core.name(of: brick))")
        }
    }
}
