import Feature
import Formats
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// Removes bricks from a volume.
struct VolumeReduction: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    func shrink(
        _ name: String, _ request: VolShrinkReq,
        _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        try await changes.make(shrinking(name, request).change, changeRequest)
    }

    private func shrinking(
        _ name: String, _ request: VolShrinkReq
    ) async throws -> (reduction: Reduction, change: TopologyChange) {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        let refusal = "cannot remove bricks from volume \(volume.name)"
        let bricks = try request.bricks.map {
            try state.brick($0.peerid, $0.path, of: volume)
        }
        let reduction: Reduction
        do {
            reduction = try Reduction(of: volume.topology, without: bricks, size: request.replica)
        } catch { throw GD2Error(.invalid, "\(refusal): \(error)") }
        if Set(bricks.map(\.index)) != volume.leaving {
            try state.checkNotLeaving(volume, or: refusal)
        }
        if reduction.hasFewerCopies, volume.head.state == .started {
            try await checkCopies(reduction, volume, state, or: refusal)
        }
        let losses = try await changes.admissions.review(
            .brickRemoval(
                BrickRemoval(
                    reduction.hasFewerCopies ? .fewerCopies : .wholeSets, of: bricks, from: volume,
                    accepting: .init(discardsData: request.discardData, isFailed: request.force))))
        try await cluster.gates.require(.replaceBrick)
        let fencing = try await changes.fencing(of: volume, request.fence, state, or: refusal)
        var changed = try volume.next(with: reduction.topology)
        changed.head.nextIndex = volume.nextIndex
        changed.head.tasks = volume.head.tasks?.filter { $0.value.leaving == nil }
        let byPeer = Dictionary(grouping: bricks, by: \.peer)
        let count = bricks.count
        let change = TopologyChange(
            volume: volume, changed: changed, operation: .removeBrick,
            steps: byPeer.keys.sorted().map { peer in
                Step(
                    name: .removeBricks, peer: peer,
                    arguments: BrickArguments(
                        volume: volume.id, name: volume.name, bricks: byPeer[peer] ?? [],
                        flags: BrickFlags()))
            },
            fencing: fencing, state: state,
            outcome:
                "\(count.counted("brick was", "bricks were")) removed from volume \(volume.name)",
            losses: losses)
        return (reduction, change)
    }

    /// The remaining replicas must be online. Otherwise there is no way to verify that they have
    /// all files.
    private func checkCopies(
        _ reduction: Reduction, _ volume: Volume, _ state: ClusterState,
        or refusal: String
    ) async throws {
        let states = await nodes.patient.states(of: volume, state)
        for (number, set) in reduction.topology.subvolumes.enumerated() {
            let missing = set.filter { !states.isOnline($0) }
            guard let brick = missing.first else { continue }
            throw GD2Error(
                .conflict,
                "\(refusal): \(state.place(of: brick)) is offline, and the bricks that remain in "
                    + "replica set \(number + 1) must be online; start the offline brick first "
                    + "(see glustercli volume status \(volume.name))"
            )
        }
    }

    // MARK: Dry run

    func plan(_ name: String, _ request: VolShrinkReq) async throws -> DryRunInfo {
        let (reduction, plan) = try await shrinking(name, request)
        try await cluster.refuseLocked(plan.volume.name)
        let changes = reduction.removed.map { brick in
            let place = plan.state.place(of: brick)
            return PendingChange(
                .release, "brick/\(place)",
                "brick \(place) would be removed from volume \(plan.volume.name); "
                    + brick.fate
            )
        }
        let effects = try await self.changes.effects(of: plan)
        return DryRunInfo(changes: changes + plan.fences + plan.lostData, notes: plan.notes)
            .appending(effects)
    }
}
