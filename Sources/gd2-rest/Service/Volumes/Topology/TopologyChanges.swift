import BrickAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import Membership
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeData
import VolumeOptions

/// What all changes of a volume's bricks have in common. Each node with bricks of the volume has to
/// learn of them (docs/decisions/replacing-a-brick.md).
extension VolumeChanges {
    /// All that is known of such a change before anything is changed.
    struct TopologyChange: Sendable {
        var volume: Volume
        /// As it is afterwards.
        var changed: Volume
        var operation: TransactionRecord.Operation
        var steps: [Step]
        var fencing: Fencing
        var state: ClusterState
        /// What is true once it is made, for when it is not followed in time.
        var outcome: String
        /// The losses that the request has accepted (``Admission``).
        var losses: [String] = []
        /// Repeats the admissions right before the commit.
        var recheck: (@Sendable () async throws -> Void)?

        /// A volume that has never started has no root to protect.
        var addsSets: Bool {
            volume.head.state != .created && operation != .attachVolume
                && changed.topology.subvolumes.count > volume.topology.subvolumes.count
        }

        /// The indices of the bricks that join the volume. Attached bricks are excluded because
        /// they already contain their files.
        var newBricks: Set<Int> {
            guard operation != .attachVolume else { return [] }
            let old = Set(volume.topology.bricks.map(\.id))
            return Set(changed.topology.bricks.filter { !old.contains($0.id) }.map(\.index))
        }

        /// Those that get a brick. They must still be peers when it is made.
        var receivers: Set<PeerID> { Set(steps.filter { !$0.isAfterCommit }.map(\.peer)) }
    }

    /// The volume as it is afterwards, when its bricks are online or, where `asked` says so, when
    /// the job has begun; and who does not answer and follows later.
    func make(_ plan: TopologyChange, _ asked: ChangeRequest) async throws -> Changed {
        try await waitForLeases(plan.fencing)
        if plan.addsSets, let core {
            let peers = Set(plan.fencing.following.map(\.peer))
            try await BuiltIn.prepareRoot(of: plan.volume, on: peers, core)
        }
        var plan = plan
        plan.changed = await raisingQuorum(of: plan.changed, new: plan.newBricks, from: plan.volume)
        let change = try await locked(plan.volume, plan.operation.rawValue, asked)
        let keys = change.keys
        var record = TransactionRecord(
            id: TransactionID(high: change.job.id.high, low: change.job.id.low),
            owner: change.job.owner, lock: change.job.object, fence: change.lock.fence,
            operation: plan.operation, steps: plan.steps)
        record.generation = plan.changed.head.generation
        var job = change.job
        job.result = "/v1/volumes/\(plan.volume.name)"
        let commit: TransactionRunner.Commit
        do { commit = try self.commit(plan, change, asked) } catch {
            runner.abandon(
                AbandonedLock(
                    lock: change.lock, object: record.lock, transaction: record.id,
                    release: asked.releasing(keys)))
            throw error
        }
        try await perform(record, job, change.lock, commit, asked)
        guard !asked.isAsync else { return Changed(volume: plan.changed) }
        let silent = try await followed(plan.changed, plan.outcome)
        if plan.addsSets, let core { await BuiltIn.prepareAddedSets(of: plan.changed, core) }
        return Changed(volume: plan.changed, silent: silent)
    }

    func raisingQuorum(of changed: Volume, new: Set<Int>, from volume: Volume) async -> Volume {
        guard let core else { return changed }
        return await OutdatedReplicas.raisingQuorum(of: changed, new: new, from: volume, core)
    }

    /// `refusal`: what was not done, for the reason in the error.
    func fencing(
        of volume: Volume, _ fences: [String]?, _ state: ClusterState, or refusal: String
    ) async throws -> Fencing {
        try Self.checkNotOutdated(volume, state, or: refusal)
        return try await fencing(ofOutdated: volume, fences, state, or: refusal)
    }

    func fencing(
        ofOutdated volume: Volume, _ fences: [String]?, _ state: ClusterState, or refusal: String
    ) async throws -> Fencing {
        let probed = try await probes(of: volume)
        let holders = await holders(of: volume, probed, state)
        let fences = try Self.fences(fences ?? [], state)
        do { return try Fencing(of: holders, fences: fences) } catch {
            throw GD2Error(.conflict, "\(refusal): \(error)", fields: Self.fields(error))
        }
    }

    /// The volume with `topology` as its next generation.
    static func next(_ volume: Volume, _ topology: Topology) throws -> Volume {
        var head = volume.head
        head.generation += 1
        head.bricksCount = topology.bricks.count
        head.digest = try TopologyDigest.hex(of: topology)
        // One in the place of a brick that is kept stopped has to run.
        let stopped = topology.bricks.filter { brick in
            head.resetting?.contains(brick.index) == true
                && volume.topology.bricks.contains { $0.id == brick.id }
        }
        head.resetting = stopped.isEmpty ? nil : stopped.map(\.index)
        var changed = Volume(
            head: head, topology: topology,
            options: CreateOptions.options(
                volume.options, from: volume.topology.layout, to: topology.layout))
        if head.state != .created { changed.setUnhealed(after: volume.topology) }
        return changed
    }

    static func checkNoWitness(_ peers: Set<PeerID>, _ state: ClusterState) throws {
        guard let witness = peers.compactMap({ state.peers[$0] }).first(where: \.isWitness)
        else { return }
        throw GD2Error(
            .invalid,
            "\(witness.name) is a witness and can't have bricks: use another peer "
                + "(glustercli peer list)")
    }

    /// The head as it was, all holders as they were looked at: those that follow the store have its
    /// lease, those that are fenced have none.
    private func commit(
        _ plan: TopologyChange, _ change: Locked, _ asked: ChangeRequest
    ) throws -> TransactionRunner.Commit {
        let keys = change.keys
        let headKey = keys.volumeHead(plan.volume.id)
        let view = mirror.view
        guard let known = view.values[headKey],
            try RecordCoding.decode(VolumeHead.self, from: known.value) == plan.volume.head
        else {
            throw GD2Error(
                .conflict, "volume \(plan.volume.name) was just changed by others: try again")
        }
        let options = try options(plan, keys)
        let head = plan.changed.head
        let now = Date.nowMs
        let fences = try plan.fencing.fenced.map { holder in
            StoreAPI.Operation.put(
                key: keys.fence(holder.peer, plan.volume.id),
                value: try RecordCoding.encode(
                    StoredFence(
                        volume: plan.volume.id, name: plan.volume.name,
                        generation: head.generation, by: asked.by, job: change.job.id,
                        sinceMs: now)))
        }
        let others = plan.fencing.following.filter { $0.peer != view.identity?.peer }
        let leases = try others.prefix(Limits.holdersCompared).map { holder in
            let key = keys.alive(holder.peer)
            guard let lease = view.values[key] else {
                throw GD2Error(
                    .conflict,
                    "\(holder.name) has just lost the store: try again, or see "
                        + "glustercli peer status")
            }
            return Compare.createRevision(key: key, equals: lease.createRevision)
        }
        let noLeases = plan.fencing.fenced.prefix(Limits.fencesMax).map {
            Compare.createRevision(key: keys.alive($0.peer), equals: 0)
        }
        return TransactionRunner.Commit(
            begin: try asked.keeping(
                keys, job: asked.job,
                answer: StoredAnswer(
                    status: 200, json: VolumeShapes(state: plan.state).info(plan.changed))),
            preparation: try Self.generation(of: plan.changed, keys),
            conditions: [.modRevision(key: headKey, equals: known.modRevision)] + options.conditions
                + (try PeerGuard.conditions(for: plan.receivers, view))
                + leases + noLeases,
            operations: [
                .put(key: headKey, value: try RecordCoding.encode(head, updating: known.value)),
                .deletePrefix(keys.generation(plan.volume.id, plan.volume.head.generation)),
            ] + options.operations + fences,
            release: asked.releasing(keys), recheck: plan.recheck)
    }

    /// What writes the options that come and go with the volume's layout.
    private func options(
        _ plan: TopologyChange, _ keys: StoreKeys
    ) throws -> (conditions: [Compare], operations: [StoreAPI.Operation]) {
        guard plan.changed.options != plan.volume.options else { return ([], []) }
        let key = keys.volumeOptions(plan.volume.id)
        guard let known = mirror.view.values[key],
            case var stored = try RecordCoding.decode(StoredOptions.self, from: known.value),
            stored.options == plan.volume.options
        else {
            throw GD2Error(
                .conflict,
                "options of volume \(plan.volume.name) were just changed by others: try again")
        }
        stored.options = plan.changed.options
        return (
            [.modRevision(key: key, equals: known.modRevision)],
            [.put(key: key, value: try RecordCoding.encode(stored, updating: known.value))]
        )
    }

    /// Waits until the bricks run; gives the names of those that were not waited for. `outcome`:
    /// what is true already.
    func followed(_ volume: Volume, _ outcome: String) async throws -> [String] {
        let key = try await mirror.identity(of: store).keys.volumeHead(volume.id)
        let revision = mirror.view.values[key]?.modRevision ?? 0
        let wait = NodeWait(volume: volume, revision: revision)
        let (view, nodes) = try await jobs.settled(wait)
        let missing = nodes.missing(view)
        guard missing.isEmpty else {
            throw GD2Error(
                .timedOut,
                "\(outcome), but not everything is running yet: "
                    + "\(missing.sorted().joined(separator: "; ")): see "
                    + "glustercli volume status \(volume.name)")
        }
        return nodes.left(view)
    }
}

/// What a dry run says of every such change.
extension VolumeChanges.TopologyChange {
    var fences: [PendingChange] {
        fencing.fenced.map { holder in
            PendingChange(
                .fence, "peer/\(holder.name)",
                "\(holder.name) would be fenced until it has seen the change")
        }
    }

    var lostData: [PendingChange] { losses.map { .loss(in: "\(volume.name)", $0) } }

    var notes: [String] {
        guard fencing.fenced.count > 1 else { return [] }
        let names = fencing.fenced.map(\.name).joined(separator: ", ")
        return [
            "\(names) would accept the old topology from each other: start them only where they "
                + "reach the other nodes"
        ]
    }
}
