import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// A brick whose disk or directory the administrator has taken to another path or node. Nothing is
/// copied, and the old place is left alone: it may be another way to the same files.
extension VolumeChanges {
    /// Optimized, it crashes the compiler (docs/decisions/release-builds.md).
    @_optimize(none)
    func moving(_ name: String, _ request: ReplaceBrickReq, _ nodes: NodeBricks) async throws
        -> Replacing
    {
        let state = try await fresh()
        let request = await request.named(by: local.names, state)
        let volume = try volume(name, in: state)
        let old = try Self.oldBrick(request, of: volume, state)
        let from = Self.place(old, state)
        let refusal = "brick \(from) of volume \(volume.name) was not moved"
        guard old.space == nil else {
            throw GD2Error(
                .invalid, "\(refusal): gd2 made it, so use glustercli device evacuate instead")
        }
        let move = try Self.replacement(of: old, volume, request, state, or: refusal)
        try await gates.require(.moveBrick)
        try Self.checkNotLeaving(volume, state, or: refusal)
        // Being offline is not enough: it would start again, and get writes that a copy lacks.
        guard !volume.isUp(old), await !nodes.states(of: volume, state).isOnline(old) else {
            throw GD2Error(
                .conflict,
                "\(refusal): stop it before you move its files: glustercli volume reset-brick "
                    + "\(volume.name) \(from) start"
            )
        }
        let fencing = try await fencing(of: volume, request.fence, state, or: refusal)
        try await checkReachable([move.new.peer], state, refusal)
        let flags = try Self.flags(request.flags, force: request.force)
        let step = Step(
            name: .findBrick, peer: move.new.peer,
            arguments: BrickArguments(
                volume: volume.id, name: volume.name, bricks: [move.new], flags: flags),
            input: try JSONValue(encoding: old.id))
        var changed = try next(volume, after: move)
        // The brick keeps its files.
        changed.head.unhealed = volume.head.unhealed
        let change = TopologyChange(
            volume: volume, changed: changed, operation: .moveBrick,
            steps: [step], fencing: fencing, state: state,
            outcome: "brick \(from) of volume \(volume.name) is now \(Self.place(move.new, state))")
        return Replacing(replacement: move, flags: flags, change: change)
    }

    func planMove(_ name: String, _ request: ReplaceBrickReq, _ nodes: NodeBricks) async throws
        -> DryRunInfo
    {
        let plan = try await moving(name, request, nodes)
        try await refuseLocked(plan.change.volume.name)
        let (old, new) = (
            Self.place(plan.replacement.old, plan.change.state),
            Self.place(plan.replacement.new, plan.change.state)
        )
        return DryRunInfo(
            changes: [
                PendingChange(.set, "brick/\(old)", "\(old) would be \(new)", from: old, to: new)
            ] + plan.change.fences,
            notes: ["whether \(new) holds the brick is only checked during the change"]
                + plan.change.notes)
    }
}
