import Feature
import GD2Error
import GlusterModel
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// A volume after a change, and the names of the unreachable nodes that will apply it later.
struct ChangedVolume {
    var volume: Volume
    var unreachable: [String] = []
}

/// Changes that only write a volume's head and then wait for its nodes, such as start and stop.
struct VolumeStates: Sendable {
    let cluster: ClusterAccess
    let jobs: JobController

    func start(_ name: String, force: Bool, _ changeRequest: ChangeRequest) async throws
        -> ChangedVolume
    {
        try await setState(name, "start-volume", changeRequest) { head throws(GD2Error) in
            let wasStarted = head.state == .started
            try Self.start(&head, force: force)
            return wasStarted ? [] : StoredEvent.volume(.volumeStarted, head)
        }
    }

    private static func start(_ head: inout VolumeHead, force: Bool) throws(GD2Error) {
        guard head.state != .started || force else {
            throw GD2Error(
                .conflict,
                "volume \(head.name) is already started; "
                    + "to start its offline bricks, add \"force\" to the command")
        }
        head.state = .started
        if force { head.startRequests += 1 }
    }

    func stop(_ name: String, events: [FeatureEvent], _ changeRequest: ChangeRequest) async throws
        -> ChangedVolume
    {
        try await setState(name, "stop-volume", changeRequest) { head throws(GD2Error) in
            try Self.stop(&head)
            return StoredEvent.volume(.volumeStopped, head) + StoredEvent.volume(events, head)
        }
    }

    private static func stop(_ head: inout VolumeHead) throws(GD2Error) {
        guard head.state == .started else {
            throw GD2Error(
                .conflict, "volume \(head.name) is not started", fields: ["already": "stopped"])
        }
        head.state = .stopped
    }

    /// A rebalance also gets a job, which ``TaskJobs`` keeps up to date.
    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, events: [FeatureEvent],
        _ changeRequest: ChangeRequest
    ) async throws {
        var task = task
        let identity = try await cluster.store.identity()
        // An older gd2-rest would copy the epoch into the next task, as an unknown field.
        let version = cluster.mirror.view.values[identity.keys.schemaVersion]
        if task.epoch == nil, cluster.gates.isOpen(.dependents, at: version) {
            task.epoch = identity.epoch
        }
        var following: [StoreAPI.Operation] = []
        if kind == MigrationCalls.task, !task.isStopped, let id = JobID(task.id) {
            var job = try await jobs.job(
                kind, volume.name, changeRequest, cluster.session.require())
            (job.id, job.isCommitted, job.task) = (
                id, true, JobRecord.FollowedTask(volume: volume.id)
            )
            following = try await [
                .put(key: cluster.keys().job(id), value: RecordCoding.encode(job))
            ]
        }
        let verb = task.isStopped ? "stop" : "start"
        _ = try await setState("\(volume.name)", "\(verb)-\(kind)", changeRequest, with: following)
        {
            head throws(GD2Error) in
            guard head.id == volume.id, head.tasks?[kind] == volume.head.tasks?[kind],
                head.state == .started,
                !GeoCrawls.overlaps(task, for: kind, checked: volume.head, current: head)
            else {
                throw GD2Error(
                    .conflict, "volume \(volume.name) was changed by another request; try again")
            }
            head.tasks = (head.tasks ?? [:]).merging([kind: task]) { $1 }
            return StoredEvent.volume(events, head)
        }
    }

    /// Restores the configured quorum once these bricks have healed.
    func markHealed(_ bricks: Set<Int>, of volume: Volume) async throws {
        var changed = volume
        changed.setUnhealed(removing: bricks)
        _ = try await setState("\(volume.name)", "restore-quorum", ChangeRequest(by: "gd2")) {
            head throws(GD2Error) in
            guard head == volume.head else {
                throw GD2Error(.conflict, "volume \(volume.name) was changed by another request")
            }
            head = changed.head
            return []
        }
    }

    /// Writes the head and the job in one small write, then waits for the nodes to report that they
    /// have applied it. `change` returns the events to include in the write.
    func setState(
        _ name: String, _ operation: String, _ changeRequest: ChangeRequest,
        if conditions: [Compare] = [],
        with operations: [StoreAPI.Operation] = [],
        _ change: (inout VolumeHead) throws(GD2Error) -> [StoredEvent]
    ) async throws -> ChangedVolume {
        for _ in 0..<Limits.storeTries {
            let state = try await cluster.fresh()
            let session = try await cluster.session.require()
            var volume = try cluster.volume(name, in: state)
            let oldName = volume.name
            let events = try change(&volume.head)
            let keys = try await cluster.keys()
            let key = keys.volumeHead(volume.id)
            guard let known = cluster.mirror.view.values[key],
                known.modRevision == state.headRevision(of: volume.id)
            else { continue }
            var job = try await jobs.job(operation, oldName, changeRequest, session)
            job.result = "/v1/volumes/\(volume.name)"
            job.waitsFor = volume.id
            job.isCommitted = true
            let value = try RecordCoding.encode(volume.head, updating: known.value)
            let kept = try changeRequest.keeping(
                keys, job: job.id,
                answer: StoredAnswer(status: 200, json: VolumePresenter(state: state).info(volume)))
            let writes: [StoreAPI.Operation] = [
                .put(key: key, value: value),
                .put(key: keys.job(job.id), value: try RecordCoding.encode(job)),
            ]
            let result = try await cluster.local.write(
                value, at: key,
                if: [
                    .modRevision(key: key, equals: known.modRevision),
                    .createRevision(key: keys.lock(job.object), equals: 0),
                ] + conditions + changeRequest.conditions(keys),
                then: cluster.events.adding(events, by: job.by, to: writes + operations + kept))
            if result.succeeded {
                let unreachable = try await wait(volume, result.revision, changeRequest)
                return ChangedVolume(volume: volume, unreachable: unreachable)
            }
            if let held = try await ObjectLock.holder(of: job.object, store: cluster.store) {
                throw held
            }
            try await changeRequest.checkConditions(keys, cluster.store)
            try await cluster.mirror.see(result.revision)
        }
        throw GD2Error(.conflict, "volume \(name) is being changed by another request; try again")
    }

    /// Waits for the nodes or, for an asynchronous request, until the job is visible on this node.
    private func wait(
        _ volume: Volume, _ revision: Int64, _ changeRequest: ChangeRequest
    ) async throws -> [String] {
        let results = jobs.begin(changeRequest.job, NodeWait(volume: volume, revision: revision))
        guard !changeRequest.isAsync else {
            try await cluster.mirror.see(revision)
            return []
        }
        for await result in results { return try result.get() }
        throw GD2Error(
            .unavailable,
            "gd2-rest is shutting down, but the nodes are still applying the change; wait for the "
                + "result with glustercli job wait \(changeRequest.job)",
            fields: ["job": changeRequest.job.description])
    }

    // MARK: Dry runs

    func planStart(_ name: String, force: Bool) async throws -> DryRunInfo {
        try await planState(name) { head throws(GD2Error) in try Self.start(&head, force: force) }
    }

    func planStop(_ name: String) async throws -> DryRunInfo {
        try await planState(name) { head throws(GD2Error) in try Self.stop(&head) }
    }

    private func planState(
        _ name: String, _ change: (inout VolumeHead) throws(GD2Error) -> Void
    ) async throws -> DryRunInfo {
        let state = try await cluster.fresh()
        let volume = try cluster.volume(name, in: state)
        var head = volume.head
        try change(&head)
        try await cluster.refuseLocked(volume.name)
        let isStart = head.state == .started
        let action: PendingChange.Action = isStart ? .start : .stop
        let verb = isStart ? "started" : "stopped"
        var changes: [PendingChange] = []
        if head.state != volume.head.state {
            changes.append(
                PendingChange(
                    action, "volume/\(head.name)", "volume \(head.name) would be \(verb)",
                    from: volume.head.state.rawValue, to: head.state.rawValue))
        }
        for brick in volume.topology.allBricks {
            let report = state.reports[volume.id]?[brick.peer]?.bricks.first {
                $0.index == brick.index
            }
            let phase = report?.phase ?? .offline
            guard phase != (isStart ? .online : .offline) else { continue }
            let place = state.place(of: brick)
            changes.append(
                PendingChange(
                    action, "brick/\(place)", "\(place) would be \(verb)", from: phase.rawValue,
                    to: isStart ? "online" : "offline"))
        }
        return DryRunInfo(changes: changes)
    }
}
