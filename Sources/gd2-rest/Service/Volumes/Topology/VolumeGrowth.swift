import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreMirror
import Transaction

/// More room for a volume whose bricks gd2 made: larger bricks, or more sets.
extension VolumeChanges {
    struct Growth: Sendable {
        var change: TopologyChange
        var notes: [String]
    }

    func growing(_ name: String, _ request: VolExpandReq) async throws -> Growth {
        let state = try await fresh()
        let request = await request.named(by: local.names, state)
        let volume = try volume(name, in: state)
        let refusal = "volume \(volume.name) did not grow"
        guard (request.bricks ?? []).isEmpty else {
            throw GD2Error(.invalid, "\(refusal): give a size or bricks, not both")
        }
        try Self.checkNotLeaving(volume, state, or: refusal)
        let plan = try await planSpaces(.grow(volume, request))
        let fencing = try await fencing(of: volume, request.fence, state, or: refusal)
        let known = Set(volume.topology.bricks)
        let changed = Dictionary(
            grouping: plan.topology.bricks.filter { !known.contains($0) }, by: \.peer)
        try await checkReachable(Set(changed.keys), state, refusal)
        let hasNewSets = plan.topology.bricks.count > known.count
        let steps = changed.keys.sorted().map { peer in
            Step(
                name: hasNewSets ? .prepareBricks : .growBricks, peer: peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: changed[peer] ?? [],
                    flags: BrickFlags()), isAfterCommit: !hasNewSets, input: plan.input)
        }
        let size = ByteSize.text(plan.topology.capacity ?? 0)
        let change = TopologyChange(
            volume: volume, changed: try Self.next(volume, plan.topology),
            operation: hasNewSets ? .addBrick : .growVolume, steps: steps, fencing: fencing,
            state: state, outcome: "volume \(volume.name) has \(size)")
        return Growth(change: change, notes: plan.notes)
    }

    func planGrowth(_ name: String, _ request: VolExpandReq) async throws -> DryRunInfo {
        let growth = try await growing(name, request)
        let plan = growth.change
        try await refuseLocked(plan.volume.name)
        let old = ByteSize.text(plan.volume.topology.capacity ?? 0)
        let new = ByteSize.text(plan.changed.topology.capacity ?? 0)
        let size = PendingChange(
            .set, "volume/\(plan.volume.name)",
            "volume \(plan.volume.name) would grow from \(old) to \(new)", from: old, to: new)
        let added = plan.changed.topology.bricks.dropFirst(plan.volume.topology.bricks.count)
        return DryRunInfo(
            changes: [size] + added.map { Self.making($0, plan.state) } + plan.fences,
            notes: growth.notes + plan.notes)
    }
}
