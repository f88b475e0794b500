import Feature
import Formats
import GD2Error
import GlusterModel
import Membership
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// Adds sets to a volume, or adds replicas to each set.
struct VolumeExpansion: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    func expand(
        _ name: String, _ request: VolExpandReq, _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        guard request.size ?? 0 == 0 else {
            return try await VolumeGrowth(changes: changes).grow(name, request, changeRequest)
        }
        return try await changes.make(expanding(name, request), changeRequest)
    }

    private func expanding(_ name: String, _ request: VolExpandReq) async throws -> TopologyChange {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        let refusal = "cannot expand volume \(volume.name)"
        try state.checkNotLeaving(volume, or: refusal)
        let expansion = try Self.expansion(of: volume, request, state, or: refusal)
        if expansion.hasMoreCopies, request.force != true {
            try Self.checkNotStopped(volume, or: refusal)
        }
        try await cluster.gates.require(.replaceBrick)
        let fencing = try await changes.fencing(of: volume, request.fence, state, or: refusal)
        // The new brick would be healed from a stale copy, and form a quorum with it.
        if expansion.hasMoreCopies, request.force != true, volume.head.state == .started {
            let states = await nodes.patient.states(of: volume, state)
            let fenced = Set(fencing.fenced.map(\.peer))
            let offline =
                volume.topology.bricks.first {
                    !states.isOnline($0) && !fenced.contains($0.peer)
                }
                ?? volume.topology.subvolumes.first { !$0.contains(where: states.isOnline) }?.first
            if let offline {
                throw GD2Error(
                    .conflict,
                    "\(refusal): \(state.place(of: offline)) is offline and may have the only "
                        + "current copy of some files; start the brick first, or add \"force\" "
                        + "to the command")
            }
        }
        try await changes.admissions.review(
            expansion.hasMoreCopies ? .moreCopies(volume) : .moreSets(volume))
        try await cluster.checkReachable(Set(expansion.added.map(\.peer)), state, refusal)
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        let byPeer = Dictionary(grouping: expansion.added, by: \.peer)
        let count = expansion.added.count
        return TopologyChange(
            volume: volume, changed: try volume.next(with: expansion.topology),
            operation: .addBrick,
            steps: byPeer.keys.sorted().map { peer in
                Step(
                    name: expansion.hasMoreCopies ? .prepareReplacement : .prepareBricks,
                    peer: peer,
                    arguments: BrickArguments(
                        volume: volume.id, name: volume.name, bricks: byPeer[peer] ?? [],
                        flags: flags))
            },
            fencing: fencing, state: state,
            outcome: "\(count.counted("brick was", "bricks were")) added to volume \(volume.name)")
    }

    private static func expansion(
        of volume: Volume, _ request: VolExpandReq, _ state: ClusterState, or refusal: String
    ) throws -> Expansion {
        guard request.distribute ?? 0 == 0 else {
            throw GD2Error(
                .invalid,
                "\(refusal): a distribute count is valid only when you expand a volume by size; "
                    + "specify a size, or omit the count and list the new bricks"
            )
        }
        let layout = try layout(wanted: request, volume, or: refusal)
        let places = try (request.bricks ?? []).map { try state.brick($0) }
        try state.checkNoWitness(Set(places.map(\.peer)))
        var generator = SystemRandomNumberGenerator()
        let expansion: Expansion
        do throws(PlacementError) {
            let (old, start) = (volume.topology, volume.nextIndex)
            let force = request.force ?? false
            expansion =
                layout == old.layout
                ? try Expansion(of: old, from: start, by: places, force: force, using: &generator)
                : try Expansion(
                    of: old, from: start, by: places, layout: layout, force: force,
                    using: &generator)
        } catch {
            let isDisperse = if case .disperse = layout { true } else { false }
            throw GD2Error(
                .invalid, "\(refusal): \(error)", fields: error.fields(isDisperse: isDisperse))
        }
        try state.checkLengths(of: expansion.added, named: volume.name)
        try state.checkOtherVolumes(
            Topology(layout: .distribute, bricks: expansion.added), but: volume.id)
        return expansion
    }

    /// Returns the requested layout of each set. glusterd counts the arbiter as a replica, but GD2
    /// does not.
    static func layout(
        wanted request: VolExpandReq, _ volume: Volume, or refusal: String
    ) throws -> SubvolumeLayout {
        let layout = volume.topology.layout
        let (replica, wantsArbiter) = (request.replica ?? 0, request.arbiter ?? 0 != 0)
        guard replica != 0 || wantsArbiter else { return layout }
        let (copies, hasArbiter): (Int, Bool) =
            switch layout {
            case .distribute: (1, false)
            case .replicate(let copies, let arbiter): (copies, arbiter)
            case .disperse: (0, false)
            }
        if hasArbiter ? [copies, copies + 1].contains(replica) : replica == copies && !wantsArbiter
        {
            return layout
        }
        let why: String? =
            if copies == 0 {
                "a disperse volume has no replica count; to add more disperse sets, "
                    + "omit the replica count"
            } else if hasArbiter {
                "replicas cannot be added to a volume that has arbiters; remove the arbiters "
                    + "first (glustercli volume remove-brick \(volume.name) replica 2 "
                    + "ARBITER_BRICKS commit)"
            } else if volume.topology.thinArbiter != nil {
                "the volume has a thin arbiter, which requires exactly two replicas"
            } else if wantsArbiter, copies > 2 || ![0, 2, 3].contains(replica) {
                "an arbiter requires exactly two data bricks per replica set (replica 3 arbiter 1)"
            } else if !wantsArbiter, replica < copies {
                "the volume already has \(copies.counted("replica")); "
                    + "to reduce the replica count, use glustercli volume remove-brick"
            } else if replica > SubvolumeLayout.copiesMax {
                "the replica count must be at most \(SubvolumeLayout.copiesMax)"
            } else {
                nil
            }
        if let why { throw GD2Error(.invalid, "\(refusal): \(why)") }
        return .replicate(copies: wantsArbiter ? 2 : replica, arbiter: wantsArbiter)
    }

    /// As in glusterd (glusterd-brick-ops.c, `glusterd_op_stage_add_brick`).
    private static func checkNotStopped(_ volume: Volume, or refusal: String) throws {
        guard volume.head.state == .stopped else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): new replicas cannot heal while the volume is stopped; start the volume "
                + "(glustercli volume start \(volume.name)), or add \"force\" to the command")
    }

    // MARK: Dry run

    func plan(_ name: String, _ request: VolExpandReq) async throws -> DryRunInfo {
        guard request.size ?? 0 == 0 else {
            return try await VolumeGrowth(changes: changes).plan(name, request)
        }
        let plan = try await expanding(name, request)
        let volume = plan.volume
        try await cluster.refuseLocked(volume.name)
        let bricks = plan.steps.map { ($0.peer, $0.arguments) }
        let notes = try await nodes.requireUsable(
            Dictionary(uniqueKeysWithValues: bricks), plan.state)
        let known = Set(volume.topology.bricks)
        let added = plan.changed.topology.bricks.filter { !known.contains($0) }
        if plan.changed.topology.layout != volume.topology.layout {
            for brick in added { _ = try await nodes.requireEmpty(brick, plan.state) }
        }
        let changes = added.map { brick in
            let place = plan.state.place(of: brick)
            return PendingChange(
                .prepare, "brick/\(place)", "\(place) would become a brick of \(volume.name)")
        }
        let effects = try await self.changes.effects(of: plan)
        return DryRunInfo(changes: changes + plan.fences, notes: notes + plan.notes)
            .appending(effects)
    }
}

extension PlacementError {
    /// The error field `same-node` has the type of a set with several bricks on one node.
    func fields(isDisperse: Bool) -> [String: String] {
        guard case .sameHost = self else { return [:] }
        return ["same-node": isDisperse ? "disperse" : "replicate"]
    }
}
