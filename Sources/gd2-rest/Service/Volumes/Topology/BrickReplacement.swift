import BrickAPI
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Membership
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// One brick of a volume in the place of another (docs/decisions/replacing-a-brick.md).
extension VolumeChanges {
    struct Replacing: Sendable {
        var replacement: Replacement
        var flags: BrickFlags
        var change: TopologyChange
        /// Where gd2 has chosen the new place.
        var spaces: SpacePlan?
        /// The brick removals that passed the admission checks.
        var removals: [BrickRemoval] = []
    }

    func replaceBrick(
        _ name: String, _ request: ReplaceBrickReq, _ nodes: NodeBricks,
        _ check: @escaping RemovalCheck, _ asked: ChangeRequest
    ) async throws -> Changed {
        guard request.sourceOnly != true else {
            throw GD2Error(.invalid, "src-only is valid only in a dry run")
        }
        let plan = try await replacing(name, request, nodes, check)
        var change = plan.change
        // Creating a brick on a device takes seconds, in which another brick can miss writes.
        if plan.spaces != nil {
            change.recheck = { for removal in plan.removals { _ = try await check(removal) } }
        }
        return try await make(change, asked)
    }

    // MARK: Validation

    /// Optimized, it crashes the compiler (docs/decisions/release-builds.md).
    @_optimize(none)
    func replacing(
        _ name: String, _ request: ReplaceBrickReq, _ nodes: NodeBricks, _ check: RemovalCheck
    ) async throws -> Replacing {
        let state = try await fresh()
        let request = await request.named(by: local.names, state)
        let volume = try volume(name, in: state)
        let old = try Self.oldBrick(request, of: volume, state)
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "volume \(volume.name) is not started, so no brick can be healed: start it first "
                    + "(glustercli volume start \(volume.name))")
        }
        let refusal = "brick \(old.path) of volume \(volume.name) was not replaced"
        let isChosen = old.space != nil && request.newPath == nil && request.sourceOnly != true
        let spaces = isChosen ? try await planSpaces(.replace(old, volume, request)) : nil
        let planned = request.sourceOnly == true ? volume.topology : spaces?.topology
        let replacement =
            try planned.flatMap { Replacement(of: old, in: volume.topology, becoming: $0) }
            ?? Self.replacement(of: old, volume, request, state, or: refusal)
        try await gates.require(.replaceBrick)
        try Self.checkNotLeaving(volume, state, or: refusal)
        let fencing = try await fencing(of: volume, request.fence, state, or: refusal)
        let states = await nodes.states(of: volume, state)
        try Self.checkData(replacement, volume, states)
        let isArbiter = old == volume.topology.thinArbiter?.brick
        if volume.topology.thinArbiter != nil {
            try await gates.require(.moveBrick)
            // A new thin arbiter blames nobody, and an old one keeps blaming the copy that stays.
            if isArbiter, let away = replacement.others.first(where: { !states.isOnline($0) }) {
                throw GD2Error(
                    .conflict, "\(refusal): \(Self.place(away, state)) is offline: start it first")
            }
        }
        // Either copy of a set could be the only one left before the new thin arbiter is in use.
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
        for removal in removals { losses += try await check(removal) }
        if request.sourceOnly != true {
            try await checkReachable([replacement.new.peer], state, refusal)
        }
        let flags = try Self.flags(request.flags, force: request.force)
        let step = { (action: StepName, brick: Brick) in
            Step(
                name: action, peer: brick.peer,
                arguments: BrickArguments(
                    volume: volume.id, name: volume.name, bricks: [brick], flags: flags),
                input: spaces?.input)
        }
        let (from, to) = (Self.place(old, state), Self.place(replacement.new, state))
        return Replacing(
            replacement: replacement, flags: flags,
            change: TopologyChange(
                volume: volume, changed: try next(volume, after: replacement),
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
    /// already ended. Like glusterd, this resets such a rebalance.
    func next(_ volume: Volume, after replacement: Replacement) throws -> Volume {
        var changed = try Self.next(volume, replacement.topology)
        if let task = volume.head.tasks?[MigrationQuestion.task],
            !jobs.reader.records(mirror.view).contains(where: {
                "\($0.id)" == task.id && !$0.state.hasEnded
            })
        {
            changed.head.tasks?[MigrationQuestion.task]?.indexEnd = 0
        }
        return changed
    }

    /// It may also be the thin arbiter.
    static func oldBrick(_ request: ReplaceBrickReq, of volume: Volume, _ state: ClusterState)
        throws -> Brick
    {
        if let arbiter = volume.topology.thinArbiter?.brick,
            arbiter.peer == state.peer(named: request.oldPeer)?.id,
            arbiter.path == (try? BrickPath(validating: request.oldPath))
        {
            return arbiter
        }
        return try brick(request.oldPeer, request.oldPath, of: volume, state)
    }

    static func replacement(
        of old: Brick, _ volume: Volume, _ request: ReplaceBrickReq, _ state: ClusterState,
        or refusal: String
    ) throws -> Replacement {
        guard let peer = request.newPeer, let path = request.newPath else {
            throw GD2Error(
                .invalid,
                "dst-peerid and dst-brickpath are required: gd2 chooses a place only for bricks "
                    + "that it made")
        }
        let place = try brick(BrickReq(peerid: peer, path: path), state)
        try checkNoWitness([place.peer], state)
        do {
            var generator = SystemRandomNumberGenerator()
            let replacement = try Replacement(
                of: old, in: volume.topology, by: place, force: request.force ?? false,
                using: &generator)
            try checkLengths(of: [replacement.new], named: volume.head.volfileName, state)
            try checkOtherVolumes(
                Topology(layout: .distribute, bricks: [replacement.new]), state, but: volume.id)
            return replacement
        } catch let error as ReplacementError {
            throw GD2Error(
                .invalid, "\(refusal): \(error)")
        }
    }

    /// By what their nodes say now: the last report of one that died says online.
    private static func checkData(
        _ replacement: Replacement, _ volume: Volume, _ states: NodeBricks.States
    ) throws {
        let online = replacement.others.filter(states.isOnline)
        do { try replacement.checkData(online: Set(online.map(\.index))) } catch {
            throw GD2Error(
                .conflict,
                "brick \(replacement.old.path) of volume \(volume.name) was not replaced: \(error)")
        }
    }

    // MARK: Dry run

    func planReplace(
        _ name: String, _ request: ReplaceBrickReq, _ nodes: NodeBricks, _ check: RemovalCheck
    ) async throws -> DryRunInfo {
        let plan = try await replacing(name, request, nodes, check)
        try await refuseLocked(plan.change.volume.name)
        let (volume, state) = (plan.change.volume, plan.change.state)
        let brick = plan.replacement.new
        let release = PendingChange(
            .release, "brick/\(Self.place(plan.replacement.old, state))",
            "\(Self.place(plan.replacement.old, state)) would no longer be a brick; "
                + Self.fate(of: plan.replacement.old))
        if request.sourceOnly == true {
            return DryRunInfo(
                changes: [release] + plan.change.fences + plan.change.lostData,
                notes: plan.change.notes)
        }
        if let spaces = plan.spaces {
            return DryRunInfo(
                changes: [Self.making(brick, state), release] + plan.change.fences
                    + plan.change.lostData,
                notes: spaces.notes + plan.change.notes)
        }
        let found = await nodes.examine([
            brick.peer: BrickArguments(
                volume: volume.id, name: volume.name, bricks: [brick], flags: plan.flags)
        ])
        if let refusal = found.refusals[brick.peer] { throw refusal }
        let (old, new) = (Self.place(plan.replacement.old, state), Self.place(brick, state))
        var changes = [
            PendingChange(
                .prepare, "brick/\(new)",
                "\(new) would become a brick of \(volume.name) in place of \(old), and the "
                    + "self-heal daemons would fill it"),
            release,
        ]
        changes += plan.change.fences + plan.change.lostData
        var notes: [String] = []
        if plan.replacement.old != volume.topology.thinArbiter?.brick {
            notes = try await Self.requireEmpty(brick, nodes, state)
        }
        if !found.unasked.isEmpty {
            notes.append(
                "the directory is only checked during the change, because gd2-brickd there did "
                    + "not answer in time")
        }
        return DryRunInfo(changes: changes, notes: notes + plan.change.notes)
    }

    /// Returns a note if the directory could not be examined.
    static func requireEmpty(_ brick: Brick, _ nodes: NodeBricks, _ state: ClusterState)
        async throws -> [String]
    {
        let place = place(brick, state)
        switch await nodes.directoryState(of: brick) {
        case .missing, .empty: return []
        case .unreadable, nil:
            return ["\(place) must be empty, but this is only checked during the change"]
        case .populated:
            throw GD2Error(.conflict, "brick \(place) is not empty: use an empty directory")
        }
    }
}
