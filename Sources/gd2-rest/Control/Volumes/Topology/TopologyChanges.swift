import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import Membership
import RESTAPI
import StoreAPI
import StoreMirror
import Transaction

/// The logic that all topology changes share. Every node that hosts bricks of the volume must
/// receive the change (docs/internals/store.md).
struct TopologyChanges: Sendable {
    let core: FeatureCore
    var cluster: ClusterAccess { core.cluster }
    var transactions: VolumeTransactions { core.transactions }
    var nodes: NodeBricks { core.nodes }
    var admissions: Admissions { core.admissions }
    var spaces: VolumeSpaces { core.spaces }

    /// Applies the change. Returns when the bricks are online or, for an asynchronous request, when
    /// the job has started. The result lists the unreachable nodes that will apply the change
    /// later.
    func make(_ plan: TopologyChange, _ changeRequest: ChangeRequest) async throws -> ChangedVolume
    {
        let losses = try await effects(of: plan).lossEvents
        try await waitForLeases(plan.fencing)
        var plan = plan
        plan.otherEvents += StoredEvent.volume(losses, plan.volume.head)
        if plan.addsSets {
            let peers = Set(plan.fencing.following.map(\.peer))
            try await BuiltInControl.prepareDirectories(of: plan.volume, on: peers, core)
            plan.recheck = { [volume = plan.volume, recheck = plan.recheck] in
                try await recheck?()
                try await MDSMarks.markNew(in: volume, core)
            }
        }
        plan.changed = await OutdatedReplicas.raisingQuorum(
            of: plan.changed, new: plan.newBricks, from: plan.volume, core)
        let change = try await transactions.locked(
            plan.volume, plan.operation.rawValue, changeRequest)
        var record = change.record(plan.operation, plan.steps)
        record.generation = plan.changed.head.generation
        let commit: TransactionRunner.Commit
        do { commit = try self.commit(plan, change, changeRequest) } catch {
            transactions.abandon(change, record, changeRequest)
            throw error
        }
        try await transactions.perform(record, change, commit, changeRequest)
        guard !changeRequest.isAsync else { return ChangedVolume(volume: plan.changed) }
        let unreachable = try await transactions.followed(plan.changed, plan.outcome)
        if plan.addsSets { await BuiltInControl.prepareAddedSets(of: plan.changed, core) }
        return ChangedVolume(volume: plan.changed, unreachable: unreachable)
    }

    /// Bricks that grow in place keep their graph, and an attachment only records what exists.
    func effects(of plan: TopologyChange) async throws -> DryRunInfo {
        guard plan.operation != .growVolume, plan.operation != .attachVolume else {
            return DryRunInfo(changes: [])
        }
        return try await core.effects(of: .volume(plan.volume, .newGraph))
    }

    /// `refusal` is the "cannot ..." prefix of the error message.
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

    /// The commit requires that the head and the nodes are unchanged since validation: connected
    /// nodes still hold their leases, and fenced nodes hold none.
    private func commit(
        _ plan: TopologyChange, _ change: VolumeTransactions.Locked, _ changeRequest: ChangeRequest
    ) throws -> TransactionRunner.Commit {
        let keys = change.keys
        let headKey = keys.volumeHead(plan.volume.id)
        let view = cluster.mirror.view
        guard let known = view.values[headKey],
            try RecordCoding.decode(VolumeHead.self, from: known.value) == plan.volume.head
        else {
            throw GD2Error(
                .conflict, "volume \(plan.volume.name) was changed by another request; try again")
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
                        generation: head.generation, by: changeRequest.by, job: change.job.id,
                        sinceMs: now)))
        }
        let others = plan.fencing.following.filter { $0.peer != view.identity?.peer }
        let leases = try others.prefix(Limits.holdersCompared).map { holder in
            let key = keys.alive(holder.peer)
            guard let lease = view.values[key] else {
                throw GD2Error(
                    .conflict,
                    "\(holder.name) has just lost its connection to the store (etcd); "
                        + "try again, or see glustercli peer status"
                )
            }
            return Compare.createRevision(key: key, equals: lease.createRevision)
        }
        let noLeases = plan.fencing.fenced.prefix(Limits.fencesMax).map {
            Compare.createRevision(key: keys.alive($0.peer), equals: 0)
        }
        return TransactionRunner.Commit(
            begin: try changeRequest.keeping(
                keys, job: changeRequest.job,
                answer: StoredAnswer(
                    status: 200, json: VolumePresenter(state: plan.state).info(plan.changed))),
            preparation: try VolumeTransactions.generation(of: plan.changed, keys),
            conditions: [.modRevision(key: headKey, equals: known.modRevision)] + options.conditions
                + (try PeerGuard.conditions(for: plan.receivers, view))
                + leases + noLeases,
            operations: [
                .put(key: headKey, value: try RecordCoding.encode(head, updating: known.value)),
                .deletePrefix(keys.generation(plan.volume.id, plan.volume.head.generation)),
            ] + options.operations + fences, events: plan.events,
            release: changeRequest.releasing(keys), recheck: plan.recheck)
    }

    /// Returns the write that updates the options that depend on the volume's layout.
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
                "the options of volume \(plan.volume.name) were changed by another request; try "
                    + "again"
            )
        }
        stored.options = plan.changed.options
        return (
            [.modRevision(key: key, equals: known.modRevision)],
            [.put(key: key, value: try RecordCoding.encode(stored, updating: known.value))]
        )
    }
}
