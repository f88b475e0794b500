import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// A brick that comes back at its own place after its disk was changed or wiped. The volume's
/// topology stays, so nobody has to learn of anything.
struct BrickReset: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    /// What a reset is about.
    struct Resetting: Sendable {
        var volume: Volume
        var brick: Brick
        /// As administrators write it.
        var place: String
        var state: ClusterState
        /// The losses that the request has accepted (``Admission``).
        var losses: [String] = []

        var lostData: [PendingChange] { losses.map { .loss(in: "\(volume.name)", $0) } }

        /// The brick's set without it.
        var others: [Brick] {
            let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
            return set.filter { $0 != brick }
        }

        var isResetting: Bool { volume.head.resetting?.contains(brick.index) == true }

        /// The volume with the brick kept stopped, or not.
        func head(stopped: Bool) -> VolumeHead {
            var head = volume.head
            let left = (head.resetting ?? []).filter { $0 != brick.index }
            head.resetting = stopped ? left + [brick.index] : left.isEmpty ? nil : left
            // One that was given up tries again.
            if !stopped { head.startRequests += 1 }
            // A brick is stopped only if no other brick of its set is new.
            if stopped {
                var volume = volume
                volume.setUnhealed(removing: Set(others.map(\.index)))
                head.unhealed = volume.head.unhealed
            }
            return head
        }
    }

    private func resetting(
        _ name: String, _ request: ResetBrickReq, or refusal: String
    ) async throws -> Resetting {
        let state = try await cluster.fresh()
        let request = await request.named(by: cluster.local.names, state)
        let volume = try cluster.volume(name, in: state)
        let brick = try state.brick(request.brick.peerid, request.brick.path, of: volume)
        let found = Resetting(
            volume: volume, brick: brick, place: state.place(of: brick), state: state)
        let refusal = "\(found.place) \(refusal)"
        if let new = request.newBrick {
            let peer = state.peer(named: new.peerid)?.id
            guard peer == brick.peer, (try? BrickPath(validating: new.path)) == brick.path else {
                throw GD2Error(
                    .invalid,
                    "\(refusal): a reset keeps its place, and \(new.peerid):\(new.path) is "
                        + "another: use glustercli volume replace-brick")
            }
        }
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "\(refusal): volume \(volume.name) is not started: start it first "
                    + "(glustercli volume start \(volume.name))")
        }
        return found
    }

    private func admitted(_ reset: Resetting, as kind: BrickRemoval.Kind, _ request: ResetBrickReq)
        async throws -> Resetting
    {
        let removal = BrickRemoval(
            kind, of: [reset.brick], from: reset.volume,
            accepting: .init(discardsData: request.discardData))
        var reset = reset
        reset.losses = try await changes.admissions.review(.brickRemoval(removal))
        return reset
    }

    // MARK: Start and stop

    /// Stops the brick, and keeps it stopped.
    func start(
        _ name: String, _ request: ResetBrickReq,
        _ asked: ChangeRequest
    ) async throws -> ChangedVolume {
        let reset = try await startingReset(name, request)
        return try await write(reset, stopped: true, asked)
    }

    private func startingReset(_ name: String, _ request: ResetBrickReq) async throws -> Resetting {
        let refusal = "was not stopped"
        let reset = try await resetting(name, request, or: refusal)
        let volume = reset.volume
        // `stop` and `commit` are allowed, because a removal cannot finish while a set is down.
        try reset.state.checkNotLeaving(volume, or: "\(reset.place) \(refusal)")
        guard !reset.isResetting else {
            throw GD2Error(
                .conflict,
                "\(reset.place) is being reset already: glustercli volume reset-brick "
                    + "\(volume.name) \(reset.place) commit, when its disk is ready")
        }
        try await cluster.gates.require(.resetBrick)
        guard request.force != true else {
            // Without copies, `force` accepts the outage, and `commit` checks for lost files.
            return volume.topology.layout == .distribute
                ? reset : try await admitted(reset, as: .resetStart, request)
        }
        let states = await nodes.states(of: volume, reset.state)
        let left = reset.others.filter(states.isOnline)
        guard let needed = WriteQuorum(of: volume)?.bricks else {
            throw GD2Error(
                .conflict,
                "\(reset.place) \(refusal): it has the only copy of its files, which nobody could "
                    + "reach: use force to accept that")
        }
        guard left.count >= needed else {
            throw GD2Error(
                .conflict,
                "\(reset.place) \(refusal): clients could not write to its files, because "
                    + "\(left.count) of the other bricks of its set are online and \(needed) are "
                    + "needed: start those first, or use force")
        }
        return try await admitted(reset, as: .resetStart, request)
    }

    /// The brick runs again, with the files that it has.
    func stop(
        _ name: String, _ request: ResetBrickReq, _ asked: ChangeRequest
    ) async throws -> ChangedVolume {
        try await write(stoppingReset(name, request), stopped: false, asked)
    }

    private func stoppingReset(_ name: String, _ request: ResetBrickReq) async throws -> Resetting {
        let reset = try await resetting(name, request, or: "was not started")
        guard reset.isResetting else {
            throw GD2Error(.conflict, "\(reset.place) is not being reset")
        }
        return reset
    }

    private func write(
        _ reset: Resetting, stopped: Bool, _ asked: ChangeRequest
    ) async throws -> ChangedVolume {
        let verb = stopped ? "start" : "stop"
        return try await changes.core.states.setState(
            "\(reset.volume.name)", "\(verb)-reset-brick", asked
        ) {
            head throws(GD2Error) in
            guard head == reset.volume.head else {
                throw GD2Error(
                    .conflict,
                    "volume \(reset.volume.name) was just changed by others: try again")
            }
            head = reset.head(stopped: stopped)
            return []
        }
    }

    // MARK: Commit

    /// Has an empty directory filled by the other bricks; one with the brick's files only starts.
    func commit(
        _ name: String, _ request: ResetBrickReq,
        _ asked: ChangeRequest
    ) async throws -> ChangedVolume {
        let (reset, flags) = try await committing(name, request)
        let (volume, brick) = (reset.volume, reset.brick)
        var changed = volume
        changed.head = reset.head(stopped: false)
        changed.setUnhealed(adding: [brick.index])
        changed = await OutdatedReplicas.raisingQuorum(
            of: changed, new: [brick.index], from: volume, changes.core)
        let transactions = changes.transactions
        let change = try await transactions.locked(volume, "reset-brick", asked)
        let record = change.record(.resetBrick, Step.perNode(.resetBrick, [brick], volume, flags))
        let commit: TransactionRunner.Commit
        do { commit = try writes(changed, from: reset, change, asked) } catch {
            transactions.abandon(change, record, asked)
            throw error
        }
        try await transactions.perform(record, change, commit, asked)
        guard !asked.isAsync else { return ChangedVolume(volume: changed) }
        let outcome = "\(reset.place) is a brick of volume \(volume.name) again"
        return ChangedVolume(
            volume: changed, silent: try await transactions.followed(changed, outcome))
    }

    private func writes(
        _ changed: Volume, from reset: Resetting, _ change: VolumeTransactions.Locked,
        _ asked: ChangeRequest
    ) throws -> TransactionRunner.Commit {
        let keys = change.keys
        let headKey = keys.volumeHead(changed.id)
        guard let known = cluster.mirror.view.values[headKey],
            try RecordCoding.decode(VolumeHead.self, from: known.value) == reset.volume.head
        else {
            throw GD2Error(
                .conflict, "volume \(changed.name) was just changed by others: try again")
        }
        return TransactionRunner.Commit(
            begin: try asked.keeping(
                keys, job: asked.job,
                answer: StoredAnswer(
                    status: 200, json: VolumeShapes(state: reset.state).info(changed))),
            conditions: [.modRevision(key: headKey, equals: known.modRevision)],
            operations: [
                .put(
                    key: headKey,
                    value: try RecordCoding.encode(changed.head, updating: known.value))
            ],
            release: asked.releasing(keys))
    }

    private func committing(
        _ name: String, _ request: ResetBrickReq
    ) async throws -> (reset: Resetting, flags: BrickFlags) {
        let refusal = "was not reset"
        let reset = try await resetting(name, request, or: refusal)
        let (volume, place) = (reset.volume, reset.place)
        try await cluster.gates.require(.resetBrick)
        try await cluster.checkReachable([reset.brick.peer], reset.state, "\(place) \(refusal)")
        let states = await nodes.states(of: volume, reset.state)
        guard !states.isOnline(reset.brick) else {
            throw GD2Error(
                .conflict,
                "\(place) \(refusal): it is online: stop it first (glustercli volume reset-brick "
                    + "\(volume.name) \(place) start)")
        }
        do {
            if volume.topology.layout != .distribute {
                try Replacement.checkData(
                    reset.others.filter(states.isOnline), volume.topology.layout)
            }
        } catch {
            throw GD2Error(.conflict, "\(place) \(refusal): \(error)")
        }
        let flags = try BrickFlags(requested: request.flags, force: request.force)
        return (try await admitted(reset, as: .resetCommit, request), flags)
    }

    // MARK: Dry runs

    func planStart(_ name: String, _ request: ResetBrickReq) async throws -> DryRunInfo {
        let reset = try await startingReset(name, request)
        try await cluster.refuseLocked(reset.volume.name)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .stop, "brick/\(reset.place)", "\(reset.place) would be stopped, and stay so")
            ] + reset.lostData)
    }

    func planStop(_ name: String, _ request: ResetBrickReq) async throws -> DryRunInfo {
        let reset = try await stoppingReset(name, request)
        try await cluster.refuseLocked(reset.volume.name)
        return DryRunInfo(changes: [
            PendingChange(
                .start, "brick/\(reset.place)",
                "\(reset.place) would be started with the files that it has")
        ])
    }

    func planCommit(_ name: String, _ request: ResetBrickReq) async throws -> DryRunInfo {
        let (reset, _) = try await committing(name, request)
        try await cluster.refuseLocked(reset.volume.name)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .prepare, "brick/\(reset.place)",
                    "\(reset.place) would be started and, if it is empty, filled by the other "
                        + "bricks of its set")
            ] + reset.lostData,
            notes: ["the directory is only checked during the change"])
    }
}
