import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import StoreAPI
import StoreMirror
import Synchronization
import Transaction

/// A lock of this session that belongs to no journal, since its transaction never started.
struct AbandonedLock: Sendable {
    /// Nil if it is unknown whether the lock was acquired.
    var lock: ObjectLock?
    var object: String
    /// The transaction that requested the lock. If it turns out to have a journal, it keeps the
    /// lock.
    var transaction: TransactionID
    /// Undoes what was written together with the lock.
    var release: [StoreAPI.Operation]
    var checks = 0
}

/// Recovery of transactions whose coordinator died or lost the store, and of locks without a
/// journal. Every gd2-rest checks all of them, and the one that acquires the lock recovers it.
extension TransactionRunner {
    /// The backoff for retrying a takeover that another gd2-rest won.
    private struct RetryState {
        var next: Duration
        var pauseMs: Int
    }

    func takeOverForEver() async {
        var retries: [TransactionID: RetryState] = [:]
        while !Task.isCancelled {
            let (now, view) = (clock.now(), mirror.view)
            let orphans = orphans()
            retries = retries.filter { known in orphans.contains { $0.id == known.key } }
            let due = orphans.filter { retries[$0.id].map { $0.next <= now } ?? true }
            for record in due.prefix(Limits.takeOversAtOnce) {
                if await takeOver(record) {
                    retries[record.id] = nil
                } else {
                    let pauseMs = min(
                        (retries[record.id]?.pauseMs ?? Limits.takeOverEveryMs / 2) * 2,
                        Limits.takeOverRetryMaxMs)
                    retries[record.id] = RetryState(
                        next: clock.now() + .milliseconds(pauseMs), pauseMs: pauseMs)
                }
            }
            await dropAbandoned()
            await forgetRemovedPeers()
            let (number, isBusy) = (view.number, !Self.journals(view).isEmpty)
            if !isBusy, abandoned.withLock(\.isEmpty) { await session.waitWhileIdle(since: view) }
            do {
                try await clock.tick(
                    every: .milliseconds(Limits.takeOverEveryMs),
                    skipping: isBusy ? 0 : Limits.takeOversSkipped
                ) { self.mirror.view.number == number && self.abandoned.withLock(\.isEmpty) }
            } catch { return }
        }
    }

    /// Returns the journals whose owner's session has expired, and this session's journals that are
    /// not running.
    func orphans() -> [TransactionRecord] {
        let view = mirror.view
        guard view.freshness == .current, let keys = view.identity?.keys, session.takesOver
        else { return [] }
        let busy = running.withLock { $0 }
        return Self.journals(view).filter { record in
            if busy.contains(record.id) { return false }
            let ownerLives = view.values[keys.session(record.owner)] != nil
            return !ownerLives || session.now?.id == record.owner
        }
    }

    static func journals(_ view: MirrorView) -> [TransactionRecord] {
        guard let prefix = view.identity?.keys.transactions else { return [] }
        return view.values.below(prefix).compactMap { value in
            try? RecordCoding.decode(TransactionRecord.self, from: value.value)
        }
    }

    /// Returns an error if `object` has an unfinished transaction. No other change may start until
    /// it finishes, even if its lock expired with its coordinator.
    func unfinished(on object: String) -> GD2Error? {
        guard let record = Self.journals(mirror.view).first(where: { $0.lock == object }) else {
            return nil
        }
        let what = object.split(separator: "/").joined(separator: " ")
        return GD2Error(
            .conflict,
            "\(record.operation.rawValue) of \(what) is still in progress (job \(record.job)); "
                + "run glustercli job wait \(record.job), then try again",
            fields: ["operation": record.operation.rawValue, "job": "\(record.job)"])
    }

    /// Returns true if this gd2-rest now runs the transaction, or if it has already finished.
    private func takeOver(_ known: TransactionRecord) async -> Bool {
        do {
            let session = try await session.require()
            let identity = try await mirror.identity(of: store)
            let journalKey = identity.keys.transaction(known.id)
            guard let created = mirror.view.values[journalKey]?.createRevision else { return true }
            // Require the journal. Without it, the lock would remain until this session expires.
            let spec = ObjectLock.Spec(
                object: known.lock, operation: known.operation.rawValue, job: known.job,
                conditions: [.createRevision(key: journalKey, equals: created)])
            guard
                let lock = try await ObjectLock.take(
                    spec, session: session, identity: identity, store: store)
            else { return false }
            let keys = identity.keys
            // The owner may have finished while this process waited for the lock.
            guard let value = try await store.get(journalKey) else {
                _ = try await store.txn(if: [lock.condition], then: [.delete(key: lock.key)])
                return true
            }
            let record = try RecordCoding.decode(TransactionRecord.self, from: value.value)
            let stored = try await store.get(keys.job(record.job))
            let job = HeldJob(
                record: try stored.map { value in
                    var job = try RecordCoding.decode(JobRecord.self, from: value.value)
                    job.owner = session.id
                    job.peer = identity.peer
                    return job
                }, stored: stored?.value, journaled: value.modRevision)
            log.notice(
                "took over transaction",
                metadata: ["txn": "\(record.id)", "phase": "\(record.phase)"])
            var engine = TransactionEngine(record)
            let cancel = try await store.get(keys.jobCancel(record.job))
            let first = engine.takeOver(
                by: session.id, fence: lock.fence,
                cause: cancel.map(Self.cancelled) ?? .coordinatorLost)
            // Run it in its own task, so that a stuck transaction does not delay other takeovers.
            submit(engine, lock, nil, job, first)
            return true
        } catch {
            log.debug(
                "failed to take over transaction",
                metadata: ["txn": "\(known.id)", "error": "\(error)"])
            return false
        }
    }

    // MARK: Abandoned locks

    func abandon(_ lock: AbandonedLock) { abandoned.withLock { $0.append(lock) } }

    func dropAbandoned() async {
        let all = abandoned.withLock { all in
            defer { all = [] }
            return all
        }
        for var lock in all where await !drop(lock) {
            lock.checks += 1
            if lock.checks < Limits.abandonedChecks { abandon(lock) }
        }
    }

    /// Whether the lock is gone or needs no further check.
    private func drop(_ abandoned: AbandonedLock) async -> Bool {
        do {
            let keys = try await keys()
            let key = keys.lock(abandoned.object)
            guard let found = try await store.get(key) else { return abandoned.lock != nil }
            let holder = try RecordCoding.decode(ObjectLock.Holder.self, from: found.value)
            let id = abandoned.transaction
            // Another change holds the lock. Our delayed write could still acquire it afterwards.
            guard holder.isOf(id) else { return abandoned.lock != nil }
            _ = try await store.txn(
                if: [
                    .createRevision(key: key, equals: found.createRevision),
                    .createRevision(key: keys.transaction(id), equals: 0),
                ], then: [.delete(key: key)] + abandoned.release)
            return true
        } catch { return false }
    }
}
