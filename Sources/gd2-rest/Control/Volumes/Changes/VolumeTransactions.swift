import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

/// Locks a volume and runs a transaction on it. The caller has validated the change.
struct VolumeTransactions: Sendable {
    let cluster: ClusterAccess
    let runner: TransactionRunner
    let jobs: JobController

    /// The lock and the job that a transaction starts with.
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
    func locking(_ volume: Volume, _ operation: String, _ changeRequest: ChangeRequest) async throws
        -> Locked
    {
        let view = cluster.mirror.view
        guard let keys = view.identity?.keys,
            cluster.gates.isOpen(.jointLock, at: view.values[keys.schemaVersion])
        else { return try await locked(volume, operation, changeRequest) }
        let (session, job, identity) = try await begin(volume, operation, changeRequest)
        let spec = ObjectLock.Spec(
            object: job.object, operation: operation, job: job.id,
            conditions: changeRequest.conditions(identity.keys))
        let lock = try ObjectLock.withFirstWrite(
            spec, session: session, identity: identity,
            check: { [store = cluster.store] in
                try await changeRequest.checkConditions(identity.keys, store)
            })
        return Locked(lock: lock, job: job, keys: identity.keys)
    }

    private func begin(
        _ volume: Volume, _ operation: String, _ changeRequest: ChangeRequest
    ) async throws -> (Session.Current, JobRecord, StoreIdentity) {
        let session = try await cluster.session.require()
        let job = try await jobs.job(operation, volume.name, changeRequest, session)
        if let other = runner.unfinished(on: job.object) {
            throw try await ObjectLock.holder(of: job.object, store: cluster.store) ?? other
        }
        return (session, job, try await cluster.mirror.identity(of: cluster.store))
    }

    /// Acquires the volume's lock, and reserves the request's idempotency key in the same write.
    func locked(_ volume: Volume, _ operation: String, _ changeRequest: ChangeRequest) async throws
        -> Locked
    {
        let (session, job, identity) = try await begin(volume, operation, changeRequest)
        let keys = identity.keys
        let spec = ObjectLock.Spec(
            object: job.object, operation: operation, job: job.id,
            conditions: changeRequest.conditions(keys),
            operations: try changeRequest.reserving(keys, lease: session.lease))
        do {
            if let lock = try await ObjectLock.take(
                spec, session: session, identity: identity, store: cluster.store)
            {
                return Locked(lock: lock, job: job, keys: keys)
            }
        } catch StoreError.timedOut {
            runner.abandon(
                AbandonedLock(
                    lock: nil, object: job.object,
                    transaction: TransactionID(high: job.id.high, low: job.id.low),
                    release: changeRequest.releasing(keys)))
            throw StoreError.timedOut
        }
        try await changeRequest.checkConditions(keys, cluster.store)
        throw GD2Error(
            .conflict, "volume \(volume.name) was locked by another change; try again")
    }

    func perform(
        _ record: TransactionRecord, _ change: Locked, _ commit: TransactionRunner.Commit,
        _ changeRequest: ChangeRequest
    ) async throws {
        var commit = commit
        commit.operations = ChangeReceipt.adding(to: commit.operations)
        jobs.noteBegun()
        let revision = try await runner.perform(
            record, change.job, lock: change.lock, commit: commit,
            until: changeRequest.isAsync ? .begun : .ended)
        do { try await cluster.mirror.see(revision) } catch {
            // The job has run, so a retry must not start another.
            var failure = GD2Error(converting: error)
            failure.fields["job"] = record.job.description
            throw failure
        }
    }

    /// Schedules the release of `change`'s lock, because its transaction will not start.
    func abandon(_ change: Locked, _ record: TransactionRecord, _ changeRequest: ChangeRequest) {
        runner.abandon(
            AbandonedLock(
                lock: change.lock, object: record.lock, transaction: record.id,
                release: changeRequest.releasing(change.keys)))
    }

    /// Waits until the bricks are running, and returns the names of the unreachable nodes that it
    /// skipped. `outcome` describes the committed change in the timeout error.
    func followed(_ volume: Volume, _ outcome: String) async throws -> [String] {
        let key = try await cluster.keys().volumeHead(volume.id)
        let revision = cluster.mirror.view.values[key]?.modRevision ?? 0
        let wait = NodeWait(volume: volume, revision: revision)
        let (view, nodes) = try await jobs.settled(wait)
        let missing = nodes.missing(view)
        guard missing.isEmpty else {
            throw GD2Error(
                .timedOut,
                "\(outcome), but some processes are not running yet: "
                    + "\(missing.sorted().joined(separator: "; ")); see "
                    + "glustercli volume status \(volume.name)")
        }
        return nodes.left(view)
    }
}
