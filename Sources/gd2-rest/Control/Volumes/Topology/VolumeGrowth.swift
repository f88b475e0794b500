import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror
import Transaction

/// Adds capacity to a volume on managed devices, by enlarging its bricks or adding sets.
struct VolumeGrowth: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }

    struct Growth: Sendable {
        var change: TopologyChange
        var notes: [String]
        var losses: [PendingChange]
    }

    func grow(_ name: String, _ request: VolExpandReq, _ changeRequest: ChangeRequest) async throws
        -> ChangedVolume
    {
        let known = try cluster.volume(name, in: await cluster.fresh()).name
        return try await changes.spaces.withinLimits(of: "\(known)", changeRequest) {
            changeRequest in
            try await changes.make(growing(name, request).change, changeRequest)
        }
    }

    func addSuccessor(_ name: String, _ request: ReplaceBrickReq, _ changeRequest: ChangeRequest)
        async throws
    {
        let state = try await cluster.fresh()
        let volume = try cluster.volume(name, in: state)
        let old = try state.oldBrick(request, of: volume)
        let growth = try await growing(
            volume, .succeed(old, volume, request), fence: request.fence, state)
        _ = try await changes.make(growth.change, changeRequest)
    }

    private func growing(_ name: String, _ request: VolExpandReq) async throws -> Growth {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        guard (request.bricks ?? []).isEmpty else {
            throw GD2Error(
                .invalid,
                "cannot expand volume \(volume.name): specify either a size or a list of bricks, "
                    + "not both"
            )
        }
        return try await growing(volume, .grow(volume, request), fence: request.fence, state)
    }

    private func growing(
        _ volume: Volume, _ spec: SpaceRequest, fence: [String]?, _ state: ClusterState
    ) async throws -> Growth {
        let refusal = "cannot expand volume \(volume.name)"
        try state.checkNotLeaving(volume, or: refusal)
        let plan = try await changes.spaces.plan(spec)
        let fencing = try await changes.fencing(of: volume, fence, state, or: refusal)
        let known = Set(volume.topology.bricks)
        let changed = Dictionary(
            grouping: plan.topology.bricks.filter { !known.contains($0) }, by: \.peer)
        try await cluster.checkReachable(Set(changed.keys), state, refusal)
        let hasNewSets = plan.topology.bricks.count > known.count
        if hasNewSets { try await changes.admissions.review(.moreSets(volume)) }
        let steps = changed.keys.sorted().map { peer in
            Step(
                name: hasNewSets ? .prepareBricks : .growBricks, peer: peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: changed[peer] ?? [],
                    flags: BrickFlags()), isAfterCommit: !hasNewSets, input: plan.input)
        }
        let size = ByteSize.text(plan.topology.capacity ?? 0)
        let change = TopologyChange(
            volume: volume, changed: try volume.next(with: plan.topology),
            operation: hasNewSets ? .addBrick : .growVolume, steps: steps, fencing: fencing,
            state: state, outcome: "volume \(volume.name) was expanded to \(size)")
        return Growth(change: change, notes: plan.notes, losses: plan.losses)
    }

    func plan(_ name: String, _ request: VolExpandReq) async throws -> DryRunInfo {
        let growth = try await growing(name, request)
        let plan = growth.change
        try await cluster.refuseLocked(plan.volume.name)
        let old = ByteSize.text(plan.volume.topology.capacity ?? 0)
        let new = ByteSize.text(plan.changed.topology.capacity ?? 0)
        let size = PendingChange(
            .set, "volume/\(plan.volume.name)",
            "volume \(plan.volume.name) would grow from \(old) to \(new)", from: old, to: new)
        let added = plan.changed.topology.bricks.dropFirst(plan.volume.topology.bricks.count)
        let made: [PendingChange] = [size] + added.map { plan.state.making($0) }
        let effects = try await changes.effects(of: plan)
        return DryRunInfo(
            changes: made + plan.fences + growth.losses,
            notes: growth.notes + plan.notes
        ).appending(effects)
    }
}
