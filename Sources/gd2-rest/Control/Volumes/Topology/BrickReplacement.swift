import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// Replaces one brick of a volume with another (docs/internals/replicas.md).
struct BrickReplacement: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    struct Replacing: Sendable {
        var replacement: Replacement
        var flags: BrickFlags
        var change: TopologyChange
        /// Set if gd2 chose the new brick's location.
        var spaces: SpacePlan?
        /// The brick removals that passed the admission checks.
        var removals: [BrickRemoval] = []
    }

    func replace(
        _ name: String, _ request: ReplaceBrickReq, _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        guard request.sourceOnly != true else {
            throw GD2Error(.invalid, "the src-only field is allowed only in a dry run")
        }
        let plan = try await replacing(name, request)
        var change = plan.change
        // Creating a brick on a device takes seconds, in which another brick can miss writes.
        if plan.spaces != nil {
            change.recheck = {
                for removal in plan.removals {
                    try await changes.admissions.review(.brickRemoval(removal))
                }
            }
        }
        return try await changes.make(change, changeRequest)
    }

    // MARK: Validation

    /// Optimizing this function crashes the compiler (docs/internals/build.md).
    @_optimize(none)
    private func replacing(_ name: String, _ request: ReplaceBrickReq) async throws -> Replacing {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        let old = try state.oldBrick(request, of: volume)
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "cannot replace a brick of volume \(volume.name): "
                    + "the new brick cannot heal unless the volume is started; "
                    + "run glustercli volume start \(volume.name), then try again"
            )
        }
        let refusal = "cannot replace brick \(old.path) of volume \(volume.name)"
        let isOnDevice = volume.modelSpace(for: old) != nil
        let isChosen = isOnDevice && request.newPath == nil && request.sourceOnly != true
        let spaces =
            isChosen ? try await changes.spaces.plan(.replace(old, volume, request)) : nil
        let planned = request.sourceOnly == true ? volume.topology : spaces?.topology
        let replacement =
            try planned.flatMap { Replacement(of: old, in: volume.topology, becoming: $0) }
            ?? Self.replacement(of: old, volume, request, state, or: refusal)
        try await cluster.gates.require(.replaceBrick)
        try state.checkNotLeaving(volume, or: refusal)
        let fencing = try await changes.fencing(of: volume, request.fence, state, or: refusal)
        let states = await nodes.patient.states(of: volume, state)
        try Self.checkData(replacement, volume, states)
        let isArbiter = old == volume.topology.thinArbiter?.brick
        if volume.topology.thinArbiter != nil {
            try await cluster.gates.require(.moveBrick)
            // A new thin arbiter blames no replica, and the old one keeps blaming the remaining
            // replica.
            if isArbiter, let away = replacement.others.first(where: { !states.isOnline($0) }) {
                throw GD2Error(
                    .conflict,
                    "\(refusal): \(state.place(of: away)) is offline; start that brick first")
            }
        }
        // Either replica of a set could be the only one left before the new thin arbiter is in use.
        let removals =
            isArbiter
            ? (0..<2).map { position in
                BrickRemoval(
                    .stop, of: volume.topology.subvolumes.map { Array($0)[position] }, from: volume)
            }
            : [
                BrickRemoval(
                    .replacement, of: [old], from: volume,
                    accepting: .init(discardsData: request.discardData, isFailed: request.failed))
            ]
        var losses: [String] = []
        for removal in removals {
            losses += try await changes.admissions.review(.brickRemoval(removal))
        }
        if request.sourceOnly != true {
            try await cluster.checkReachable([replacement.new.peer], state, refusal)
        }
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        let step = { (action: StepName, brick: Brick) in
            Step(
                name: action, peer: brick.peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: [brick], flags: flags),
                input: spaces?.input)
        }
        let (from, to) = (state.place(of: old), state.place(of: replacement.new))
        return Replacing(
            replacement: replacement, flags: flags,
            change: TopologyChange(
                volume: volume, changed: try await next(volume, after: replacement),
                operation: .replaceBrick,
                steps: [
                    step(isArbiter ? .prepareBricks : .prepareReplacement, replacement.new),
                    step(.removeBricks, old),
                ],
                fencing: fencing, state: state,
                outcome: "brick \(from) of volume \(volume.name) was replaced by \(to)",
                losses: losses),
            spaces: spaces, removals: removals)
    }

    /// The new brick inherits the old brick's index, so its node would repeat a rebalance that has
    /// already finished. Like glusterd, this resets such a rebalance.
    func next(_ volume: Volume, after replacement: Replacement) async throws -> Volume {
        var changed = try volume.next(with: replacement.topology)
        if await changes.hasEndedMigration(volume) {
            changed.head.tasks?[MigrationCalls.task]?.resetBy = "replace-brick"
            changed.head.tasks?[MigrationCalls.task]?.indexEnd = 0
        }
        return changed
    }

    static func replacement(
        of old: Brick, _ volume: Volume, _ request: ReplaceBrickReq, _ state: ClusterState,
        or refusal: String
    ) throws -> Replacement {
        guard let peer = request.newPeer, let path = request.newPath else {
            throw GD2Error(
                .invalid,
                "specify the new brick (dst-peerid and dst-brickpath); gd2 can choose one "
                    + "only if the old brick is on a device that gd2 manages"
            )
        }
        let place = try state.brick(BrickReq(peerid: peer, path: path))
        try state.checkNoWitness([place.peer])
        do {
            var generator = SystemRandomNumberGenerator()
            let replacement = try Replacement(
                of: old, in: volume.topology, by: place, force: request.force ?? false,
                using: &generator)
            try state.checkLengths(of: [replacement.new], named: volume.head.volfileName)
            try state.checkOtherVolumes(
                Topology(layout: .distribute, bricks: [replacement.new]), but: volume.id)
            return replacement
        } catch let error as ReplacementError {
            throw GD2Error(
                .invalid, "\(refusal): \(error)")
        }
    }

    /// Uses the live brick states, because a dead node's last report still shows its bricks as
    /// online.
    private static func checkData(
        _ replacement: Replacement, _ volume: Volume, _ states: NodeBricks.States
    ) throws {
        let online = replacement.others.filter(states.isOnline)
        do { try replacement.checkData(online: Set(online.map(\.index))) } catch {
            throw GD2Error(
                .conflict,
                "cannot replace brick \(replacement.old.path) of volume \(volume.name): \(error)")
        }
    }

    // MARK: Dry run

    func plan(_ name: String, _ request: ReplaceBrickReq) async throws -> DryRunInfo {
        let plan = try await replacing(name, request)
        try await cluster.refuseLocked(plan.change.volume.name)
        let effects = try await changes.effects(of: plan.change)
        return try await describe(plan, request).appending(effects)
    }

    private func describe(_ plan: Replacing, _ request: ReplaceBrickReq) async throws -> DryRunInfo
    {
        let (volume, state) = (plan.change.volume, plan.change.state)
        let brick = plan.replacement.new
        let release = PendingChange(
            .release, "brick/\(state.place(of: plan.replacement.old))",
            "brick \(state.place(of: plan.replacement.old)) would be removed from the volume; "
                + plan.replacement.old.fate)
        if request.sourceOnly == true {
            return DryRunInfo(
                changes: [release] + plan.change.fences + plan.change.lostData,
                notes: plan.change.notes)
        }
        if let spaces = plan.spaces {
            let losses = plan.change.lostData + spaces.losses
            return DryRunInfo(
                changes: [state.making(brick), release] + plan.change.fences + losses,
                notes: spaces.notes + plan.change.notes)
        }
        let found = await nodes.examine([
            brick.peer: BrickArguments(
                volume: volume.id, name: volume.name, bricks: [brick], flags: plan.flags)
        ])
        if let refusal = found.refusals[brick.peer] { throw refusal }
        let (old, new) = (state.place(of: plan.replacement.old), state.place(of: brick))
        var changes = [
            PendingChange(
                .prepare, "brick/\(new)",
                "\(new) would replace \(old) in volume \(volume.name) and be healed from the "
                    + "rest of its replica or disperse set"
            ),
            release,
        ]
        changes += plan.change.fences + plan.change.lostData
        var notes: [String] = []
        if plan.replacement.old != volume.topology.thinArbiter?.brick {
            notes = try await nodes.requireEmpty(brick, state)
        }
        if !found.unasked.isEmpty {
            notes.append(
                "the new brick directory was not checked, because gd2-brickd on its node did not "
                    + "respond in time"
            )
        }
        return DryRunInfo(changes: changes, notes: notes + plan.change.notes)
    }
}

extension TopologyChanges {
    /// Whether the volume has a rebalance or brick removal that has ended. Its job ends a few
    /// seconds after the nodes have reported that.
    func hasEndedMigration(_ volume: Volume) async -> Bool {
        guard let task = volume.head.tasks?[MigrationCalls.task] else { return false }
        let hasOpenJob = transactions.jobs.reader.records(cluster.mirror.view).contains {
            "\($0.id)" == task.id && !$0.state.hasEnded
        }
        guard hasOpenJob, !task.isStopped else { return true }
        return await RebalanceRoutes.status(of: volume, task, core).isOver
    }
}
