import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Moves a node's bricks and gateways to another node, then removes the node.
struct BrickHandover {
    let order: ReplacementOrder
    let core: any VolumeCore

    func plan(_ old: Peer, to name: String, hasJoined: Bool) async throws -> DryRunInfo {
        var plan = DryRunInfo(changes: [])
        // A running job holds volume locks, and has already passed these checks.
        let known = try await ReplacementOrder.table.current(core)["\(old.id)"]
        let isRunning =
            known?.end == nil && known?.new == order.new && known?.discardData == order.discardData
        for (volume, brick) in try await core.hostedBricks(of: old.id) {
            let place = brick.space == nil ? "\(name):\(brick.path)" : "a new brick on \(name)"
            let text = "\(place) would replace \(core.name(of: brick)) in volume \(volume.name)"
            plan.changes.append(PendingChange(.set, "volume/\(volume.name)", text))
            if isRunning { continue }
            var request = self.request(brick, of: volume)
            if hasJoined {
                try await requireDevice(for: brick)
            } else {
                (request.newPeer, request.sourceOnly) = (nil, true)
            }
            let changes = try await core.planBrickReplacement(request, of: volume).changes
            plan.changes += changes.filter { $0.isLoss || $0.lost == true }
        }
        if !hasJoined { plan.notes.append("a dry run cannot check the new machine's disks") }
        plan = plan.appending(try await core.planReplacement(of: old, force: order.isForced))
        plan.changes.append(
            PendingChange(.delete, "peer/\(old.name)", "node \(old.name) would be removed"))
        return plan
    }

    func stages() async throws -> [[ReplacementTask]] {
        if try await core.hasLeft(order.old) { return [] }
        let call = RouteCall(caller: Feature.nodeReplacement.name, parameters: [:])
        var bricks: [ReplacementTask] = []
        for (volume, brick) in try await core.hostedBricks(of: order.old) {
            bricks.append(
                ReplacementTask(id: "\(brick.id)") {
                    try await requireDevice(for: brick)
                    do throws(GD2Error) {
                        try await core.replaceBrick(
                            request(brick, of: volume), of: volume, for: call)
                    } catch {
                        // A set heals one new brick at a time.
                        let isHealing = volume.head.unhealed?.isEmpty == false
                        guard isHealing, error.code == .conflict else { throw error }
                        return error.message
                    }
                    return nil
                })
        }
        let gateways = ReplacementTask(id: "gateways") {
            try await GatewayMembers.replace(order.old, with: order.new, call, core)
            return nil
        }
        let removal = ReplacementTask(id: "remove") {
            try await core.removePeer(order.old, force: order.isForced)
            return nil
        }
        return [bricks, [gateways], [removal]]
    }

    private func requireDevice(for brick: Brick) async throws {
        guard brick.space != nil else { return }
        if try await Device.table.all(core).values.contains(where: { $0.peer == order.new }) {
            return
        }
        let name = core.peerName(order.new)
        throw GD2Error(
            .conflict,
            "cannot replace brick \(core.name(of: brick)): \(name) has no devices; "
                + "run glustercli device add \(name) PATH")
    }

    private func request(_ brick: Brick, of volume: Volume) -> ReplaceBrickReq {
        var request = ReplaceBrickReq(
            oldPeer: "\(order.old)", oldPath: "\(brick.path)", newPeer: "\(order.new)",
            newPath: volume.modelSpace(for: brick) == nil ? "\(brick.path)" : nil)
        request.flags = order.brickFlags(for: volume)
        request.discardData = order.discardData
        if order.isForced { request.fence = ["\(order.old)"] }
        return request
    }
}

extension VolumeCore {
    /// The node's bricks and thin arbiters, in the order of their volumes' names.
    func hostedBricks(of peer: PeerID) async throws(GD2Error) -> [(volume: Volume, brick: Brick)] {
        var found: [(volume: Volume, brick: Brick)] = []
        for volume in try await volumes().sorted(by: { "\($0.name)" < "\($1.name)" }) {
            for brick in volume.allBricks(of: peer) { found.append((volume, brick)) }
        }
        return found
    }
}
