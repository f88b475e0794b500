import Feature
import FeatureModel
import GD2Error
import GlusterModel
import StoreSchema
import Transaction

/// Rebuilds the bricks of each ``RebuildOrder``. It is stateless, so any node can continue.
struct DiskRebuilder: Sendable {
    /// The number of nodes that do the work. The volume locks prevent conflicts between them.
    private static let nodes = 2
    /// The limit for one disk in one run.
    private static let triesMax = 16

    var reconciler: ControlReconciler {
        .periodic(
            "disk-rebuilds", summary: "Rebuilds bricks on replaced disks.", deadline: .seconds(600)
        ) { try await self.run(on: $0, $1) }
    }

    func run(on node: PeerID, _ core: any VolumeCore) async throws(GD2Error) {
        let peers = try await core.allPeers()
        guard try await core.workers(Self.nodes, among: peers).contains(node) else { return }
        do throws(GD2Error) { try await core.require(.dependents) } catch {
            if error.code == .conflict { return }
            throw error
        }
        let settings = try await core.settings(RebuildOrder.table.name)
        guard try RebuildOrder.table.decode(settings).values.contains(where: \.isActive) else {
            return
        }
        for (key, order) in try await RebuildOrder.table.current(core) where order.isActive {
            // Shuffle, or bricks that keep failing would starve the rest.
            for id in order.bricks.shuffled().prefix(Self.triesMax) {
                try await Self.advance(id, key, core)
            }
        }
    }

    private static func advance(_ id: BrickID, _ key: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let order = try await RebuildOrder.table.current(core)[key], order.isActive,
            order.bricks.contains(id)
        else { return }
        let old: VolumeBrick?
        do throws(GD2Error) { old = try await rebuild(id, order, core) } catch {
            let message = error.message
            guard order.blocker != message else { return }
            return try await RebuildOrder.update(key, core) { $0.blocker = message }
        }
        // This must not block the job. Entries that remain expire with the rest of the trash.
        try? await forgetLostBricks(of: key, including: old, core)
        try await RebuildOrder.update(key, core) { order in
            order.bricks.removeAll { $0 == id }
            order.blocker = nil
        }
    }

    /// Does nothing if the brick has been rebuilt, has left its volume, or its old disk is back.
    /// Returns the brick if it has gone to the trash.
    private static func rebuild(_ id: BrickID, _ order: RebuildOrder, _ core: any VolumeCore)
        async throws(GD2Error) -> VolumeBrick?
    {
        let call = RouteCall(caller: Device.feature, parameters: [:])
        for volume in try await core.volumes() {
            guard let brick = volume.topology.bricks.first(where: { $0.id == id }) else { continue }
            if brick.space != nil || core.reportedOnline(of: volume).contains(id) {
                let devices = try await Device.table.all(core)
                let device: Device? = brick.deviceKey.flatMap { devices[$0] }
                let states = try await core.presence(
                    of: [VolumeBrick(brick, of: volume.id)], on: device,
                    or: "cannot examine brick \(core.name(of: brick))")
                if states == [.present] { return nil }
            }
            if brick.space != nil {
                let request = order.replacement(of: brick, volume)
                try await core.replaceBrick(request, of: volume, for: call)
                return VolumeBrick(brick, of: volume.id)
            }
            try await core.resetBrick(order.reset(of: brick), of: volume, for: call)
            return nil
        }
        // Another node is replacing the brick, and the volume is locked until that job ends.
        if let old = await core.departedBricks().first(where: { $0.brick.id == id }) {
            throw GD2Error(.conflict, old.blocker)
        }
        return nil
    }

    /// Takes the bricks that were lost with the old disk out of the trash, where they would look
    /// like copies. A node does not list `replaced` until it has seen the change in the store.
    private static func forgetLostBricks(
        of key: String, including replaced: VolumeBrick?, _ core: any VolumeCore
    ) async throws(GD2Error) {
        guard let device = try await Device.table.all(core)[key] else { return }
        var bricks: [VolumeBrick] = replaced.map { [$0] } ?? []
        for (_, volume) in await FormerSurvey(of: [device.peer], core).records {
            for entry in volume.trash where entry.brick.deviceKey == key {
                bricks.append(VolumeBrick(entry.brick, of: volume.id))
            }
        }
        let refusal = "cannot examine the trash on \(core.peerName(device.peer))"
        let states = try await core.presence(of: bricks, on: device, or: refusal)
        var lost: [BrickID] = []
        for (item, state) in zip(bricks, states) where state == .unprovisioned {
            lost.append(item.brick.id)
        }
        // The directories of an unmounted disk are missing too.
        guard !lost.isEmpty, try await core.problem(of: device, or: refusal) == nil else { return }
        _ = try await core.send(FormerVolumeCalls.forget, lost, to: device.peer, or: refusal)
    }
}
