import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreSchema
import Transaction

/// Registers a brick whose disk or directory the administrator has moved to another path or node.
/// Nothing is copied, and the old location is not touched, because it may be another path to the
/// same files.
struct BrickMove: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    func move(_ name: String, _ request: ReplaceBrickReq, _ changeRequest: ChangeRequest)
        async throws
        -> ChangedVolume
    {
        try await changes.make(moving(name, request).change, changeRequest)
    }

    /// Optimizing this function crashes the compiler (docs/internals/build.md).
    @_optimize(none)
    private func moving(_ name: String, _ request: ReplaceBrickReq) async throws
        -> BrickReplacement.Replacing
    {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        let old = try state.oldBrick(request, of: volume)
        let from = state.place(of: old)
        let refusal = "cannot move brick \(from) of volume \(volume.name)"
        guard old.space == nil else {
            throw GD2Error(
                .invalid,
                "\(refusal): the brick is on a device that gd2 manages; "
                    + "use glustercli device evacuate instead"
            )
        }
        let move = try BrickReplacement.replacement(of: old, volume, request, state, or: refusal)
        try await cluster.gates.require(.moveBrick)
        try state.checkNotLeaving(volume, or: refusal)
        // Being offline is not enough. The brick could restart and accept writes that the copy
        // would miss.
        guard !volume.isUp(old), await !nodes.patient.states(of: volume, state).isOnline(old) else {
            throw GD2Error(
                .conflict,
                "\(refusal): the brick must be stopped before you move its files; to stop it, "
                    + "run glustercli volume reset-brick \(volume.name) \(from) start"
            )
        }
        let fencing = try await changes.fencing(of: volume, request.fence, state, or: refusal)
        try await cluster.checkReachable([move.new.peer], state, refusal)
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        let step = Step(
            name: .findBrick, peer: move.new.peer,
            arguments: BrickArguments(
                volume: volume.id, name: volume.name, bricks: [move.new], flags: flags),
            input: try JSONValue(encoding: old.id))
        var changed = try await BrickReplacement(changes: changes).next(volume, after: move)
        // The brick keeps its files.
        changed.head.unhealed = volume.head.unhealed
        let change = TopologyChange(
            volume: volume, changed: changed, operation: .moveBrick,
            steps: [step], fencing: fencing, state: state,
            outcome:
                "brick \(from) of volume \(volume.name) was moved to \(state.place(of: move.new))")
        return BrickReplacement.Replacing(replacement: move, flags: flags, change: change)
    }

    func plan(_ name: String, _ request: ReplaceBrickReq) async throws -> DryRunInfo {
        let plan = try await moving(name, request)
        try await cluster.refuseLocked(plan.change.volume.name)
        let (old, new) = (
            plan.change.state.place(of: plan.replacement.old),
            plan.change.state.place(of: plan.replacement.new)
        )
        let effects = try await changes.effects(of: plan.change)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .set, "brick/\(old)", "the brick's location would change from \(old) to \(new)",
                    from: old, to: new)
            ] + plan.change.fences,
            notes: ["a dry run does not check that the brick's files have been moved to \(new)"]
                + plan.change.notes
        ).appending(effects)
    }
}
