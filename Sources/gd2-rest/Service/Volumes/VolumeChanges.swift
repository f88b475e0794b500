import Daemon
import Feature
import GD2Error
import GlusterModel
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction
import VolumeOptions

/// Changes of volumes: create, delete, start, stop. Everything is validated before anything is
/// changed.
struct VolumeChanges: Sendable {
    let store: any KeyValueStore
    let mirror: StoreMirror
    let local: LocalStore
    let cluster: ClusterReader
    let session: Session
    let runner: TransactionRunner
    let options: InstalledOptionTable
    let jobs: JobKeeper
    let gates: FeatureGates
    /// Chooses the places of bricks.
    var planSpaces: @Sendable (SpaceWish) async throws -> SpacePlan = { _ in
        throw GD2Error(.invalid, "this build cannot make bricks by size: list the bricks")
    }
    var isLimited: @Sendable (_ volume: String) async throws -> Bool = { _ in false }
    /// Throws if the volume would exceed a limit under this name.
    var admit: @Sendable (Volume, VolumeName) async throws -> Void = { _, _ in }
    /// Runs all admissions.
    var review: @Sendable (VolumeChange) async throws -> Void = { _ in }
    /// Access to the nodes for the VolumeData module. ``FeatureCore`` sets it.
    var core: (any VolumeCore)?

    // MARK: Delete

    func deletable(_ name: String, _ state: ClusterState) throws -> Volume {
        let volume = try volume(name, in: state)
        guard volume.head.state != .started else {
            throw GD2Error(
                .conflict,
                "volume \(name) is started: stop it first (glustercli volume stop \(name))")
        }
        try Self.checkNotOutdated(volume, state, or: "cannot delete volume \(name)")
        return volume
    }

    typealias DeletionCheck = @Sendable (Volume) async throws(GD2Error) -> Void

    func delete(
        _ name: String, _ asked: ChangeRequest, _ check: DeletionCheck = { _ in }
    ) async throws {
        try await delete(name, in: fresh(), asked, check)
    }

    func delete(
        _ name: String, in state: ClusterState, _ asked: ChangeRequest, _ check: DeletionCheck
    ) async throws {
        let volume = try deletable(name, state)
        try await check(volume)
        try await remove(volume, in: state, steps: nil, asked)
    }

    /// `steps` take the place of those that unmark its bricks.
    func remove(_ volume: Volume, in state: ClusterState, steps: [Step]?, _ asked: ChangeRequest)
        async throws
    {
        let headKey = try await mirror.identity(of: store).keys.volumeHead(volume.id)
        // Whatever a feature does to the volume after `state` changes the head.
        let known = state.headRevision(of: volume.id) ?? 0
        let change = try await locking(volume, "delete-volume", asked)
        let keys = change.keys
        let record = change.record(
            .deleteVolume, steps ?? Self.steps(.removeBricks, volume.topology.allBricks, volume))
        let schema = mirror.view.values[keys.schemaVersion]
        let hasRecords = gates.isOpen(.featureKeys, at: schema)
        let commit = TransactionRunner.Commit(
            begin: try asked.keeping(keys, job: asked.job, answer: try StoredAnswer(status: 204)),
            conditions: [.modRevision(key: headKey, equals: known)],
            operations: volume.allNames.map { .delete(key: keys.volumeName($0)) } + [
                .deletePrefix(keys.volumes + "\(volume.id)/")
            ] + (hasRecords ? [.deletePrefix(keys.featureRecords(of: volume.id))] : []),
            release: asked.releasing(keys))
        try await perform(record, change.job, change.lock, commit, asked)
    }

    // MARK: Transactions

    /// What a transaction begins with.
    struct Locked {
        var lock: ObjectLock
        var job: JobRecord
        var keys: StoreKeys

        func record(
            _ operation: TransactionRecord.Operation, _ steps: [Step]
        ) -> TransactionRecord {
            TransactionRecord(
                id: TransactionID(high: job.id.high, low: job.id.low), owner: job.owner,
                lock: job.object, fence: lock.fence, operation: operation, steps: steps)
        }
    }

    /// Takes the volume's lock with the first write of its transaction or, while there are older
    /// nodes, before it.
    func locking(_ volume: Volume, _ operation: String, _ asked: ChangeRequest) async throws
        -> Locked
    {
        let view = mirror.view
        guard let keys = view.identity?.keys,
            gates.isOpen(.jointLock, at: view.values[keys.schemaVersion])
        else { return try await locked(volume, operation, asked) }
        let (session, job, identity) = try await begin(volume, operation, asked)
        let wish = ObjectLock.Wish(
            object: job.object, operation: operation, job: job.id,
            conditions: asked.conditions(identity.keys))
        let lock = try ObjectLock.withFirstWrite(
            wish, session: session, identity: identity,
            check: { [store] in try await asked.checkConditions(identity.keys, store) })
        return Locked(lock: lock, job: job, keys: identity.keys)
    }

    private func begin(
        _ volume: Volume, _ operation: String, _ asked: ChangeRequest
    ) async throws -> (Session.Current, JobRecord, StoreIdentity) {
        let session = try await session.require()
        let job = try await jobs.job(operation, volume.name, asked, session)
        if let other = runner.unfinished(on: job.object) {
            throw try await ObjectLock.holder(of: job.object, store: store) ?? other
        }
        return (session, job, try await mirror.identity(of: store))
    }

    /// Takes the volume's lock, and the request's key with it.
    func locked(_ volume: Volume, _ operation: String, _ asked: ChangeRequest) async throws
        -> Locked
    {
        let (session, job, identity) = try await begin(volume, operation, asked)
        let keys = identity.keys
        let wish = ObjectLock.Wish(
            object: job.object, operation: operation, job: job.id,
            conditions: asked.conditions(keys),
            operations: try asked.reserving(keys, lease: session.lease))
        do {
            if let lock = try await ObjectLock.take(
                wish, session: session, identity: identity, store: store)
            {
                return Locked(lock: lock, job: job, keys: keys)
            }
        } catch StoreError.timedOut {
            runner.abandon(
                AbandonedLock(
                    lock: nil, object: job.object,
                    transaction: TransactionID(high: job.id.high, low: job.id.low),
                    release: asked.releasing(keys)))
            throw StoreError.timedOut
        }
        try await asked.checkConditions(keys, store)
        throw GD2Error(
            .conflict, "volume \(volume.name) was just locked by another change: try again")
    }

    func perform(
        _ record: TransactionRecord, _ job: JobRecord, _ lock: ObjectLock,
        _ commit: TransactionRunner.Commit, _ asked: ChangeRequest
    ) async throws {
        jobs.noteBegun()
        let revision = try await runner.perform(
            record, job, lock: lock, commit: commit, until: asked.isAsync ? .begun : .ended)
        try await mirror.see(revision)
    }

    // MARK: Start and stop

    /// A volume that was started or stopped, and the nodes that do not answer and follow later.
    struct Changed {
        var volume: Volume
        var silent: [String] = []
    }

    func start(_ name: String, force: Bool, _ asked: ChangeRequest) async throws -> Changed {
        try await setState(name, "start-volume", asked) { head throws(GD2Error) in
            try Self.start(&head, force: force)
        }
    }

    static func start(_ head: inout VolumeHead, force: Bool) throws(GD2Error) {
        guard head.state != .started || force else {
            throw GD2Error(
                .conflict,
                "volume \(head.name) is started: add force to start bricks that are offline")
        }
        head.state = .started
        if force { head.startRequests += 1 }
    }

    func stop(_ name: String, _ asked: ChangeRequest) async throws -> Changed {
        try await setState(name, "stop-volume", asked) { head throws(GD2Error) in
            try Self.stop(&head)
        }
    }

    static func stop(_ head: inout VolumeHead) throws(GD2Error) {
        guard head.state == .started else {
            throw GD2Error(
                .conflict, "volume \(head.name) is not started", fields: ["already": "stopped"])
        }
        head.state = .stopped
    }

    func setTask(
        _ task: VolumeTask, for kind: String, of volume: Volume, isJob: Bool, _ asked: ChangeRequest
    ) async throws -> Changed {
        var following: [StoreAPI.Operation] = []
        if isJob, !task.isStopped, let id = JobID(task.id) {
            var job = try await jobs.job(kind, volume.name, asked, session.require())
            (job.id, job.isCommitted, job.task) = (
                id, true, JobRecord.FollowedTask(volume: volume.id)
            )
            following = try await [
                .put(key: mirror.identity(of: store).keys.job(id), value: RecordCoding.encode(job))
            ]
        }
        let verb = task.isStopped ? "stop" : "start"
        return try await setState("\(volume.name)", "\(verb)-\(kind)", asked, with: following) {
            head throws(GD2Error) in
            guard head.id == volume.id, head.tasks?[kind] == volume.head.tasks?[kind],
                head.state == .started
            else {
                throw GD2Error(
                    .conflict, "volume \(volume.name) was just changed by others: try again")
            }
            head.tasks = (head.tasks ?? [:]).merging([kind: task]) { $1 }
        }
    }

    /// One small write of the head and of the job, then the nodes' reports of having done it.
    func setState(
        _ name: String, _ operation: String, _ asked: ChangeRequest, if conditions: [Compare] = [],
        with operations: [StoreAPI.Operation] = [],
        _ change: (inout VolumeHead) throws(GD2Error) -> Void
    ) async throws -> Changed {
        for _ in 0..<Limits.storeTries {
            let state = try await fresh()
            let session = try await session.require()
            var volume = try volume(name, in: state)
            let oldName = volume.name
            try change(&volume.head)
            let keys = try await mirror.identity(of: store).keys
            let key = keys.volumeHead(volume.id)
            guard let known = mirror.view.values[key],
                known.modRevision == state.headRevision(of: volume.id)
            else { continue }
            var job = try await jobs.job(operation, oldName, asked, session)
            job.result = "/v1/volumes/\(volume.name)"
            job.waitsFor = volume.id
            job.isCommitted = true
            let value = try RecordCoding.encode(volume.head, updating: known.value)
            let result = try await local.write(
                value, at: key,
                if: [
                    .modRevision(key: key, equals: known.modRevision),
                    .createRevision(key: keys.lock(job.object), equals: 0),
                ] + conditions + asked.conditions(keys),
                then: [
                    .put(key: key, value: value),
                    .put(key: keys.job(job.id), value: RecordCoding.encode(job)),
                ] + operations
                    + asked.keeping(
                        keys, job: job.id,
                        answer: StoredAnswer(
                            status: 200, json: VolumeShapes(state: state).info(volume))))
            if result.succeeded {
                let silent = try await wait(volume, result.revision, asked)
                return Changed(volume: volume, silent: silent)
            }
            if let held = try await ObjectLock.holder(of: job.object, store: store) { throw held }
            try await asked.checkConditions(keys, store)
            try await mirror.see(result.revision)
        }
        throw GD2Error(.conflict, "volume \(name) is being changed by others: try again")
    }

    /// For the nodes or, where `asked` says so, until this node sees the job.
    private func wait(
        _ volume: Volume, _ revision: Int64, _ asked: ChangeRequest
    ) async throws -> [String] {
        let results = jobs.begin(asked.job, NodeWait(volume: volume, revision: revision))
        guard !asked.isAsync else {
            try await mirror.see(revision)
            return []
        }
        for await result in results { return try result.get() }
        throw GD2Error(
            .unavailable,
            "gd2-rest is stopping; the nodes continue: "
                + "glustercli job wait \(asked.job)", fields: ["job": asked.job.description])
    }

    // MARK: What all need

    /// The state that a change is made from: never one of before the last restart, or of before the
    /// store was lost.
    func fresh() async throws -> ClusterState {
        try await local.requireWritable()
        return try current()
    }

    /// The newest state; throws while the store was never reached.
    func current() throws -> ClusterState {
        let state = cluster.current
        guard state.identity != nil else {
            throw GD2Error(
                .unavailable,
                "gd2-rest has not reached the store yet: see systemctl status gd2-store gd2-etcd"
            )
        }
        guard state.selfPeer != nil else {
            throw GD2Error(
                .unavailable, "this node is not registered yet: see systemctl status gd2-store")
        }
        return state
    }

    func volume(_ name: String, in state: ClusterState) throws -> Volume {
        if let volume = state.volume(named: name) { return volume }
        if let id = VolumeID(name), let volume = state.volumes[id] { return volume }
        if let volume = state.volume(everNamed: name) {
            throw GD2Error(.notFound, "volume \(name) is now called \(volume.name)")
        }
        try state.requireAbsent(volume: name, in: mirror.view)
        throw GD2Error(.notFound, "there is no volume \(name): see glustercli volume list")
    }

    /// A refused input is the request's fault.
    static func checking<Value, Failure: Error & CustomStringConvertible>(
        _ body: () throws(Failure) -> Value
    ) throws(GD2Error) -> Value {
        do { return try body() } catch { throw GD2Error(.invalid, error.description) }
    }
}
