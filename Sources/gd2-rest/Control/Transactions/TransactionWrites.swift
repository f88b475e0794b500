import EventLoops
import GD2Error
import StoreAPI
import StoreMirror
import Transaction

/// The job of a transaction. Fields that are unknown to this version are preserved.
struct HeldJob: Sendable {
    /// Nil if an older version without jobs started the transaction.
    var record: JobRecord?
    /// The stored value that `record` was read from, or nil for a new job.
    var stored: [UInt8]?
    /// The revision of the journal that was taken over, or 0 if there is no journal yet.
    var journaled: Int64 = 0

    func put(_ job: JobRecord, _ keys: StoreKeys) throws -> StoreAPI.Operation {
        let value =
            if let stored { try RecordCoding.encode(job, updating: stored) } else {
                try RecordCoding.encode(job)
            }
        return .put(key: keys.job(job.id), value: value)
    }
}

/// The value of `jobs/<id>/cancel`.
struct CancelRecord: Hashable, Sendable, Codable {
    var schema = 1
    var by: String
}

/// The writes of a transaction. Each compares the lock, so that nothing changes after it is lost.
extension TransactionRunner {
    /// From the mirror, or from the store if the mirror is still empty.
    func keys() async throws -> StoreKeys {
        if let keys = mirror.view.identity?.keys { return keys }
        return try await store.identity().keys
    }

    /// `left` is cleanup that the same write defers to a node.
    func journal(
        _ record: TransactionRecord, _ left: PendingCleanup?, _ work: inout Work,
        _ written: inout Written
    ) async throws {
        let keys = try await keys()
        let value = try RecordCoding.encode(record)
        guard value.count <= StoreAPI.Limits.valueBytesMax else {
            throw GD2Error(
                .tooLarge,
                "cannot apply the change: the volume has too many bricks for its configuration "
                    + "to fit in the store (etcd); use fewer bricks per volume"
            )
        }
        let journalKey = keys.transaction(record.id)
        var operations: [StoreAPI.Operation] = [.put(key: journalKey, value: value)]
        if var left {
            left.sinceMs = clock.unixMs()
            operations.append(
                .put(
                    key: keys.pendingCleanup(left.transaction, step: left.number, of: left.peer),
                    value: try RecordCoding.encode(left)))
        }
        if !written.hasBegun {
            operations += work.commit?.begin ?? []
            if let job = work.job.record { operations.append(try work.job.put(job, keys)) }
        }
        let final = operations + acquisition(work)
        // The journal must be unchanged since our last write, so that a delayed retry cannot
        // restore an old record.
        let conditions =
            [work.lock.condition, .modRevision(key: journalKey, equals: written.journal)]
            + (firstConditions(work, keys) ?? [])
        let result = try await retrying {
            try await self.store.txn(if: conditions, then: final)
        }
        var revision = result.revision
        if !result.succeeded {
            // An earlier attempt may have succeeded even though its response was lost.
            guard let found = try await store.get(journalKey), found.value == value else {
                throw try await refusal(work, record)
            }
            revision = found.modRevision
        }
        written.journal = revision
        work.lock.taken(at: revision)
        if !written.hasBegun { work.reports.yield(.begun(written.journal)) }
        written.hasBegun = true
    }

    func commit(
        _ record: TransactionRecord, _ work: inout Work, _ written: inout Written
    ) async throws -> TransactionEvent {
        guard let commit = work.commit else {
            return .commitRefused(cause: .coordinatorLost)
        }
        do { try await commit.recheck?() } catch {
            let failure = GD2Error(converting: error)
            return .commitRefused(cause: .failed(failure.code, failure.message))
        }
        let keys = try await keys()
        let journalKey = keys.transaction(record.id)
        var operations = commit.operations
        if Self.fitIntoOne(commit.preparation) {
            operations = commit.preparation + operations
        } else {
            for operation in commit.preparation {
                let result = try await store.txn(if: [work.lock.condition], then: [operation])
                guard result.succeeded else { throw Self.lockLost }
            }
        }
        pass("rest-prepared")
        if !written.hasBegun { operations += commit.begin }
        // If no step follows, the commit also removes the journal and the lock.
        let isEnd = record.phase == .committed(step: record.steps.count)
        operations +=
            isEnd
            ? [.delete(key: journalKey), .delete(key: work.lock.key)]
            : [.put(key: journalKey, value: try RecordCoding.encode(record))] + acquisition(work)
        var events = commit.events
        if let job = work.job.record {
            let committed = committed(job, isEnd: isEnd)
            operations.append(try work.job.put(committed, keys))
            events += StoredEvent.end(from: job, to: committed)
        }
        let final = try adding(events, of: work, to: operations)
        let cancelKey = keys.jobCancel(record.job)
        let result = try await store.txn(
            if: [
                work.lock.condition,
                // If another gd2-rest has taken over the journal, it is rolling the transaction
                // back.
                .modRevision(key: journalKey, equals: written.journal),
                .createRevision(key: cancelKey, equals: 0),
            ] + (firstConditions(work, keys) ?? commit.conditions),
            then: final)
        guard result.succeeded else {
            if work.lock.acquisition != nil { throw try await refusal(work, record) }
            let cancel = try await store.get(cancelKey)
            return .commitRefused(
                cause: cancel.map(Self.cancelled) ?? .failed(.conflict, Self.changedMeanwhile))
        }
        work.lock.taken(at: result.revision)
        if !written.hasBegun { work.reports.yield(.begun(result.revision)) }
        written = Written(
            journal: result.revision, hasBegun: true, hasEnded: isEnd, commit: result.revision)
        return .committed
    }

    private func adding(_ new: [StoredEvent], of work: Work, to operations: [StoreAPI.Operation])
        throws -> [StoreAPI.Operation]
    {
        try events?.adding(new, by: work.job.record?.by, to: operations) ?? operations
    }

    private func committed(_ job: JobRecord, isEnd: Bool) -> JobRecord {
        var job = job
        job.isCommitted = true
        return isEnd ? job.ended(.done, atMs: clock.unixMs()) : job
    }

    /// Whether the operations fit into the commit's own write, as they do for most volumes.
    private static func fitIntoOne(_ operations: [StoreAPI.Operation]) -> Bool {
        let bytes = operations.map { operation in
            if case .put(_, let value, _) = operation { return value.count }
            return 0
        }
        return operations.count <= Limits.preparedWithCommit
            && bytes.reduce(0, +) <= StoreAPI.Limits.valueBytesMax
    }

    /// Removes the journal and the lock and finishes the job, in one write.
    func finish(
        _ record: TransactionRecord, _ work: Work, _ written: Written, _ outcome: Outcome
    ) async throws {
        let keys = try await keys()
        let journalKey = keys.transaction(record.id)
        var operations: [StoreAPI.Operation] = [
            .delete(key: journalKey), .delete(key: work.lock.key),
            .delete(key: keys.jobCancel(record.job)),
        ]
        var events: [StoredEvent] = []
        if let job = work.job.record {
            let ended = end(of: job, record, outcome)
            operations.append(try work.job.put(ended, keys))
            events = StoredEvent.end(from: job, to: ended)
        } else if !written.hasBegun {
            operations += work.commit?.release ?? []
        }
        // An uncommitted change may have written a generation.
        if case .undone = outcome, let generation = record.writtenGeneration,
            let volume = record.steps.first?.arguments.volume
        {
            operations.append(.deletePrefix(keys.generation(volume, generation)))
        }
        let final = try adding(events, of: work, to: operations)
        let result = try await retrying {
            try await self.store.txn(
                if: [
                    work.lock.condition, .modRevision(key: journalKey, equals: written.journal),
                ], then: final)
        }
        if result.succeeded {
            // Wait so that the next request for this volume or job sees the result.
            _ = try? await mirror.wait(for: result.revision, timeout: Limits.mirrorWait)
        } else if try await store.get(journalKey) != nil {
            // If the journal is gone, an earlier attempt succeeded and its response was lost.
            throw Self.lockLost
        }
    }

    private func end(
        of job: JobRecord, _ record: TransactionRecord, _ outcome: Outcome
    ) -> JobRecord {
        var job = job
        switch outcome {
        case .committed:
            job.isCommitted = true
            return job.ended(.done, atMs: clock.unixMs())
        case .undone(let cause):
            let isCancelled = if case .cancelled = cause { true } else { false }
            return job.ended(
                isCancelled ? .cancelled : .failed,
                error: JobRecord.Failure(Self.failure(of: record, cause)), atMs: clock.unixMs())
        }
    }

    static let lockLost = GD2Error(
        .conflict,
        "the change was interrupted because its lock expired or was taken by another operation")

    func retrying(
        _ write: @Sendable () async throws -> TxnResult
    ) async throws -> TxnResult {
        var last: any Error = CancellationError()
        for _ in 0..<Limits.storeTries {
            do { return try await write() } catch { last = error }
            try await clock.sleep(.milliseconds(Limits.stepRetryMs))
        }
        throw last
    }
}
