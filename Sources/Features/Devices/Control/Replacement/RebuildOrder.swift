import Feature
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// The latest replacement of a disk, stored under `Device.key`.
struct RebuildOrder: Sendable, Codable {
    /// gd2-store's `PeerRemoval` relies on this name.
    static let table = RecordTable<RebuildOrder>("disk-rebuilds", gate: FeatureGate.dependents)

    /// Identifies nodes by ID.
    var request: DiskReplaceReq
    /// The bricks that are left to rebuild.
    var bricks: [BrickID] = []
    var skipped: [String] = []
    var job: String?
    /// The error from the last attempt.
    var blocker: String?
    var isCancelled = false

    var isActive: Bool { !isCancelled && !bricks.isEmpty }

    /// A brick on a device gets a new path, because a path can contain the old volume group.
    func replacement(of brick: Brick, _ volume: Volume) -> ReplaceBrickReq {
        var result = ReplaceBrickReq(
            oldPeer: request.peer, oldPath: "\(brick.path)", newPeer: request.peer, newPath: nil)
        result.newDevice = request.path
        result.failed = request.failed
        result.discardData = request.discardData
        // A request may fence only nodes that have bricks of its volume.
        let nodes = Set(volume.topology.allBricks.map(\.peer.description))
        result.fence = request.fence?.filter(nodes.contains)
        return result
    }

    func reset(of brick: Brick) -> ResetBrickReq {
        var result = ResetBrickReq(brick: BrickReq(peerid: request.peer, path: "\(brick.path)"))
        result.failed = request.failed
        result.discardData = request.discardData
        result.flags = [
            "create-brick-dir": true, "allow-mount-as-brick": true,
            "allow-root-dir": request.force == true,
        ]
        return result
    }

    /// Changes the order if it is still active.
    static func update(
        _ key: String, _ core: any VolumeCore, _ change: @escaping (inout RebuildOrder) -> Void
    ) async throws(GD2Error) {
        try await core.changingDevices {
            guard var order = try await table.current(core)[key], order.isActive else { return }
            change(&order)
            try await table.set(key, order, core)
        }
    }
}

extension Workflow {
    /// The subject is the key of the order.
    static let diskReplacement = Workflow(
        "replace-disk",
        state: { key, core throws(GD2Error) in
            guard let order = try await RebuildOrder.table.current(core)[key] else {
                return .failed(
                    GD2Error(
                        .conflict,
                        "cannot rebuild the remaining bricks: the node was removed, or the store "
                            + "(etcd) was restored; run glustercli doctor, then repeat the command")
                )
            }
            if order.isCancelled { return .stopped }
            if order.bricks.isEmpty { return .done }
            let left = order.bricks.count
            return .running(left: left, order.blocker ?? "bricks left to rebuild: \(left)")
        },
        cancel: { key, core throws(GD2Error) in
            try await RebuildOrder.update(key, core) { $0.isCancelled = true }
        })
}
