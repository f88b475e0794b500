import FoundationEssentials
import GD2Error
import GlusterModel
import Membership
import StoreAPI
import StoreMirror
import Transaction

/// What all changes of a volume's bricks have in common. Each node with bricks of the volume has to
/// learn of them (docs/decisions/replacing-a-brick.md).
struct TopologyChanges: Sendable {
    let core: FeatureCore
    var cluster: ClusterAccess { core.cluster }
    var transactions: VolumeTransactions { core.transactions }
    var nodes: NodeBricks { core.nodes }
    var admissions: Admissions { core.admissions }
    var spaces: VolumeSpaces { core.spaces }

    /// The volume as it is afterwards, when its bricks are online or, where `asked` says so, when
    /// the job has begun; and who does not answer and follows later.
    func make(_ plan: TopologyChange, _ asked: ChangeRequest) async throws -> ChangedVolume {
        try await waitForLeases(plan.fencing)
        if plan.addsSets {
            let peers = Set(plan.fencing.following.map(\.peer))
            try await BuiltInControl.prepareRoot(of: plan.volume, on: peers, core)
        }
        var plan = plan
        plan.changed = await OutdatedReplicas.raisingQuorum(
            of: plan.changed, new: plan.newBricks, from: plan.volume, core)
        let change = try await transactions.locked(plan.volume, plan.operation.rawValue, asked)
        var record = change.record(plan.operation, plan.steps)
        record.generation = plan.changed.head.generation
        let commit: TransactionRunner.Commit
        do { commit = try self.commit(plan, change, asked) } catch {
            transactions.abandon(change, record, asked)
            throw error
        }
        try await transactions.perform(record, change, commit, asked)
        guard !asked.isAsync else { return ChangedVolume(volume: plan.changed) }
        let silent = try await transactions.followed(plan.changed, plan.outcome)
        if plan.addsSets { await BuiltInControl.prepareAddedSets(of: plan.changed, core) }
        return ChangedVolume(volume: plan.changed, silent: silent)
    }

    /// `refusal`: what was not done, for the reason in the error.
    func fencing(
        of volume: Volume, _ fences: [String]?, _ state: ClusterState, or refusal: String
    ) async throws -> Fencing {
        try state.checkNotOutdated(volume, or: refusal)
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

    /// The head as it was, all holders as they were looked at: those that follow the store have its
    /// lease, those that are fenced have none.
    private func commit(
        _ plan: TopologyChange, _ change: VolumeTransactions.Locked, _ asked: ChangeRequest
    ) throws -> TransactionRunner.Commit {
        let keys = change.keys
        let headKey = keys.volumeHead(plan.volume.id)
        let view = cluster.mirror.view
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
            preparation: try VolumeTransactions.generation(of: plan.changed, keys),
            conditions: [.modRevision(key: headKey, equals: known.modRevision)] + options.conditions
                + (try PeerGuard.conditions(for: plan.receivers, view))
                + leases + noLeases,
            operations: [
                .put(key: headKey, value: try RecordCoding.encode(head, updating: known.value)),
                .deletePrefix(keys.generation(plan.volume.id, plan.volume.head.generation)),
            ] + options.operations + fences, events: plan.events,
            release: asked.releasing(keys), recheck: plan.recheck)
    }

    /// What writes the options that come and go with the volume's layout.
    private func options(
        _ plan: TopologyChange, _ keys: StoreKeys
    ) throws -> (conditions: [Compare], operations: [StoreAPI.Operation]) {
        guard plan.changed.options != plan.volume.options else { return ([], []) }
        let key = keys.volumeOptions(plan.volume.id)
        guard let known = cluster.mirror.view.values[key],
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
}
