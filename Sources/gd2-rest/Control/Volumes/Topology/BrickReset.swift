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
import VolumeData

/// Brings a brick back at the same location after its disk was replaced or wiped. The topology does
/// not change, so other nodes need no update.
struct BrickReset: Sendable {
    let changes: TopologyChanges
    private var cluster: ClusterAccess { changes.cluster }
    private var nodes: NodeBricks { changes.nodes }

    /// A validated reset request.
    struct Resetting: Sendable {
        var volume: Volume
        var brick: Brick
        /// The brick as `HOST:PATH`.
        var place: String
        var state: ClusterState
        /// The losses that the request has accepted (``Admission``).
        var losses: [String] = []

        var lostData: [PendingChange] { losses.map { .loss(in: "\(volume.name)", $0) } }

        /// The other bricks of the same set.
        var others: [Brick] {
            let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
            return set.filter { $0 != brick }
        }

        var isResetting: Bool { volume.head.resetting?.contains(brick.index) == true }

        /// Returns the volume's head with the brick held stopped or released.
        func head(stopped: Bool) -> VolumeHead {
            var head = volume.head
            let left = (head.resetting ?? []).filter { $0 != brick.index }
            head.resetting = stopped ? left + [brick.index] : left.isEmpty ? nil : left
            // Retry a brick that has reached its restart limit.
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
        let refusal = "\(refusal) \(found.place)"
        if let new = request.newBrick {
            let peer = state.peer(named: new.peerid)?.id
            guard peer == brick.peer, (try? BrickPath(validating: new.path)) == brick.path else {
                throw GD2Error(
                    .invalid,
                    "\(refusal): reset-brick cannot move a brick to \(new.peerid):\(new.path); "
                        + "use glustercli volume replace-brick instead"
                )
            }
        }
        guard volume.head.state == .started else {
            throw GD2Error(
                .conflict,
                "\(refusal): volume \(volume.name) is not started; start it first "
                    + "(glustercli volume start \(volume.name))")
        }
        return found
    }

    private func admitted(_ reset: Resetting, as kind: BrickRemoval.Kind, _ request: ResetBrickReq)
        async throws -> Resetting
    {
        let removal = BrickRemoval(
            kind, of: [reset.brick], from: reset.volume,
            accepting: .init(discardsData: request.discardData, isFailed: request.failed))
        var reset = reset
        reset.losses = try await changes.admissions.review(.brickRemoval(removal))
        return reset
    }

    // MARK: Start and stop

    /// Stops the brick, and keeps it stopped.
    func start(
        _ name: String, _ request: ResetBrickReq,
        _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        let reset = try await startingReset(name, request)
        return try await write(reset, stopped: true, changeRequest)
    }

    private func startingReset(_ name: String, _ request: ResetBrickReq) async throws -> Resetting {
        let refusal = "cannot stop brick"
        let reset = try await resetting(name, request, or: refusal)
        let volume = reset.volume
        // `stop` and `commit` are allowed, because a removal cannot finish while a set is down.
        try reset.state.checkNotLeaving(volume, or: "\(refusal) \(reset.place)")
        guard !reset.isResetting else {
            throw GD2Error(
                .conflict,
                "\(reset.place) is already being reset; when its disk is ready, run glustercli "
                    + "volume reset-brick \(volume.name) \(reset.place) commit"
            )
        }
        try await cluster.gates.require(.resetBrick)
        guard request.force != true else {
            // Without replicas, `force` accepts the outage, and `commit` checks for lost files.
            return volume.topology.layout == .distribute
                ? reset : try await admitted(reset, as: .resetStart, request)
        }
        let states = await nodes.patient.states(of: volume, reset.state)
        let left = reset.others.filter(states.isOnline)
        guard let needed = WriteQuorum(of: volume)?.bricks else {
            throw GD2Error(
                .conflict,
                "\(refusal) \(reset.place): it has no replicas, so its files would be "
                    + "unavailable; add \"force\" to the command to stop the brick anyway"
            )
        }
        guard left.count >= needed else {
            throw GD2Error(
                .conflict,
                "\(refusal) \(reset.place): its replica or disperse set would lose write quorum, "
                    + "with \(left.count.counted("brick")) online and \(needed) required; start "
                    + "the set's offline bricks first, or add \"force\" to the command"
            )
        }
        return try await admitted(reset, as: .resetStart, request)
    }

    /// Cancels the reset and restarts the brick with its existing files.
    func stop(
        _ name: String, _ request: ResetBrickReq, _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        try await write(stoppingReset(name, request), stopped: false, changeRequest)
    }

    private func stoppingReset(_ name: String, _ request: ResetBrickReq) async throws -> Resetting {
        let reset = try await resetting(name, request, or: "cannot restart brick")
        guard reset.isResetting else {
            throw GD2Error(.conflict, "\(reset.place) is not being reset")
        }
        // Nothing would heal it. An unreachable node must not keep a brick stopped.
        let (volume, brick) = (reset.volume, reset.brick)
        let wanted = CopyCalls.Bricks(volume: volume.id, indices: [brick.index])
        let answers = await changes.core.query(CopyCalls.reports, wanted, on: [brick.peer])
        guard (try? answers[brick.peer]?.get())?[brick.index]?.isWiped != true else {
            throw GD2Error(
                .conflict,
                "cannot restart brick \(reset.place): its files are gone; remove its leftover "
                    + ".glusterfs directory, then run glustercli volume reset-brick "
                    + "\(volume.name) \(reset.place) commit")
        }
        return reset
    }

    private func write(
        _ reset: Resetting, stopped: Bool, _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        let verb = stopped ? "start" : "stop"
        return try await changes.core.states.setState(
            "\(reset.volume.name)", "\(verb)-reset-brick", changeRequest
        ) {
            head throws(GD2Error) in
            guard head == reset.volume.head else {
                throw GD2Error(
                    .conflict,
                    "volume \(reset.volume.name) was changed by another request; try again")
            }
            head = reset.head(stopped: stopped)
            return []
        }
    }

    // MARK: Commit

    /// Starts the brick. If its directory is empty, it is healed from the other bricks of its set.
    /// glusterd requires `force` if the directory still has a volume ID. That is unnecessary here,
    /// because a brick with this volume's files is only restarted.
    func commit(
        _ name: String, _ request: ResetBrickReq,
        _ changeRequest: ChangeRequest
    ) async throws -> ChangedVolume {
        let (reset, flags) = try await committing(name, request)
        let (volume, brick) = (reset.volume, reset.brick)
        var changed = volume
        changed.head = reset.head(stopped: false)
        if await changes.hasEndedMigration(volume) {
            changed.head.tasks?[MigrationCalls.task]?.resetBy = "reset-brick"
        }
        changed.setUnhealed(adding: [brick.index])
        changed = await OutdatedReplicas.raisingQuorum(
            of: changed, new: [brick.index], from: volume, changes.core)
        let transactions = changes.transactions
        let change = try await transactions.locked(volume, "reset-brick", changeRequest)
        let record = change.record(.resetBrick, Step.perNode(.resetBrick, [brick], volume, flags))
        let commit: TransactionRunner.Commit
        do { commit = try writes(changed, from: reset, change, changeRequest) } catch {
            transactions.abandon(change, record, changeRequest)
            throw error
        }
        try await transactions.perform(record, change, commit, changeRequest)
        guard !changeRequest.isAsync else { return ChangedVolume(volume: changed) }
        let outcome = "brick \(reset.place) of volume \(volume.name) was reset"
        return ChangedVolume(
            volume: changed, unreachable: try await transactions.followed(changed, outcome))
    }

    private func writes(
        _ changed: Volume, from reset: Resetting, _ change: VolumeTransactions.Locked,
        _ changeRequest: ChangeRequest
    ) throws -> TransactionRunner.Commit {
        let keys = change.keys
        let headKey = keys.volumeHead(changed.id)
        guard let known = cluster.mirror.view.values[headKey],
            try RecordCoding.decode(VolumeHead.self, from: known.value) == reset.volume.head
        else {
            throw GD2Error(
                .conflict, "volume \(changed.name) was changed by another request; try again")
        }
        return TransactionRunner.Commit(
            begin: try changeRequest.keeping(
                keys, job: changeRequest.job,
                answer: StoredAnswer(
                    status: 200, json: VolumePresenter(state: reset.state).info(changed))),
            conditions: [.modRevision(key: headKey, equals: known.modRevision)],
            operations: [
                .put(
                    key: headKey,
                    value: try RecordCoding.encode(changed.head, updating: known.value))
            ],
            release: changeRequest.releasing(keys))
    }

    private func committing(
        _ name: String, _ request: ResetBrickReq
    ) async throws -> (reset: Resetting, flags: BrickFlags) {
        let refusal = "cannot reset brick"
        let reset = try await resetting(name, request, or: refusal)
        let (volume, place) = (reset.volume, reset.place)
        try await cluster.gates.require(.resetBrick)
        try await cluster.checkReachable([reset.brick.peer], reset.state, "\(refusal) \(place)")
        let states = await nodes.patient.states(of: volume, reset.state)
        guard !states.isOnline(reset.brick) else {
            throw GD2Error(
                .conflict,
                "\(refusal) \(place): it is online; stop it first (glustercli volume reset-brick "
                    + "\(volume.name) \(place) start)")
        }
        do {
            if volume.topology.layout != .distribute {
                try Replacement.checkData(
                    reset.others.filter(states.isOnline), volume.topology.layout)
            }
        } catch {
            throw GD2Error(.conflict, "\(refusal) \(place): \(error)")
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
                    .stop, "brick/\(reset.place)",
                    "\(reset.place) would be stopped until the reset is committed or cancelled")
            ] + reset.lostData)
    }

    func planStop(_ name: String, _ request: ResetBrickReq) async throws -> DryRunInfo {
        let reset = try await stoppingReset(name, request)
        try await cluster.refuseLocked(reset.volume.name)
        return DryRunInfo(changes: [
            PendingChange(
                .start, "brick/\(reset.place)",
                "\(reset.place) would be started with its existing files")
        ])
    }

    func planCommit(_ name: String, _ request: ResetBrickReq) async throws -> DryRunInfo {
        let (reset, _) = try await committing(name, request)
        try await cluster.refuseLocked(reset.volume.name)
        return DryRunInfo(
            changes: [
                PendingChange(
                    .prepare, "brick/\(reset.place)",
                    "\(reset.place) would be started and, if it is empty, healed from the rest of "
                        + "its replica or disperse set"
                )
            ] + reset.lostData,
            notes: ["a dry run does not check the brick directory"])
    }
}
