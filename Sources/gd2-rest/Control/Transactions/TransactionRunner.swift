import Daemon
import EventLoops
import GD2Error
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization
import Traces
import Transaction

/// Runs this gd2-rest's transactions, and transactions whose coordinator died. A started
/// transaction is completed or rolled back even if its client disconnects. Its job is written
/// together with its journal.
final class TransactionRunner: Service {
    /// What a transaction writes besides its journal. Only the original coordinator has this data.
    struct Commit: Sendable {
        /// Written with the transaction's first write.
        var begin: [StoreAPI.Operation] = []
        /// Written before the commit, in separate writes. Readers ignore it until the commit refers
        /// to it.
        var preparation: [StoreAPI.Operation] = []
        var conditions: [Compare]
        var operations: [StoreAPI.Operation]
        /// Written together with `operations`.
        var events: [StoredEvent] = []
        /// Written if the transaction never starts. Undoes what was written with the lock.
        var release: [StoreAPI.Operation] = []
        /// Runs after the steps, right before the commit. If it throws, the steps are undone.
        var recheck: (@Sendable () async throws -> Void)?
    }

    /// A transaction's progress, for callers that wait for it.
    enum Report: Sendable {
        /// The journal and the job were stored at this revision.
        case begun(Int64)
        /// The revision of its commit, or why it failed.
        case ended(Result<Int64, GD2Error>)
        /// Another gd2-rest has taken over. The job will record the outcome.
        case taken(GD2Error)
    }

    /// What to wait for.
    enum Point: Sendable { case begun, ended }

    struct Work: Sendable {
        var engine: TransactionEngine
        var lock: ObjectLock
        var commit: Commit?
        var job: HeldJob
        var first: [TransactionEffect]
        var reports: AsyncStream<Report>.Continuation
        /// The span of the request that submitted the transaction.
        let span = Span.current
    }

    let store: any KeyValueStore
    let mirror: StoreMirror
    let session: Session
    let bricks: any StepTarget
    /// Nil in the simulation, whose writes must not contain random IDs.
    let events: EventRecorder?
    let log: Logger
    let clock: ServiceClock
    /// Called with the name of each fail point.
    let pass: @Sendable (String) -> Void
    private let work: AsyncStream<Work>
    private let workContinuation: AsyncStream<Work>.Continuation
    let running = Mutex<Set<TransactionID>>([])
    let abandoned = Mutex<[AbandonedLock]>([])

    init(
        store: any KeyValueStore, mirror: StoreMirror, session: Session, bricks: any StepTarget,
        events: EventRecorder?, log: Logger, clock: ServiceClock = .system,
        pass: @escaping @Sendable (String) -> Void = { FailPoint.pass($0) }
    ) {
        self.store = store
        self.mirror = mirror
        self.session = session
        self.bricks = bricks
        self.events = events
        self.log = log
        self.clock = clock
        self.pass = pass
        (work, workContinuation) = AsyncStream.makeStream(of: Work.self)
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.takeOverForEver() }
                for await work in self.work {
                    group.addTask {
                        await Span.$current.withValue(work.span) {
                            await self.session.keeping {
                                await self.clock.onLoop { await self.execute(work) }
                            }
                        }
                    }
                }
                group.cancelAll()
            }
        }
    }

    /// Runs a new transaction. Returns the revision at which it started or ended.
    func perform(
        _ record: TransactionRecord, _ job: JobRecord, lock: ObjectLock, commit: Commit,
        until point: Point
    ) async throws -> Int64 {
        var engine = TransactionEngine(record)
        let first = engine.begin()
        for await report in submit(engine, lock, commit, HeldJob(record: job), first) {
            switch (report, point) {
            case (.begun(let revision), .begun): return revision
            case (.begun, .ended): continue
            case (.ended(let result), _): return try result.get()
            case (.taken(let failure), _): return try await endedElsewhere(job.id, failure)
            }
        }
        throw GD2Error(
            .unavailable,
            "gd2-rest is shutting down, and the change will be completed or rolled back later; "
                + "wait for the result with glustercli job wait \(job.id)",
            fields: ["job": job.id.description])
    }

    @discardableResult func submit(
        _ engine: TransactionEngine, _ lock: ObjectLock, _ commit: Commit?, _ job: HeldJob,
        _ first: [TransactionEffect]
    ) -> AsyncStream<Report> {
        let (results, reports) = AsyncStream.makeStream(of: Report.self)
        _ = running.withLock { $0.insert(engine.record.id) }
        workContinuation.yield(
            Work(
                engine: engine, lock: lock, commit: commit, job: job, first: first,
                reports: reports))
        return results
    }

    // MARK: Effects

    /// What this gd2-rest has written so far.
    struct Written: Sendable {
        /// The revision of the last journal write, or 0 if there was none.
        var journal: Int64 = 0
        /// Whether the job and the request are in the store.
        var hasBegun = false
        /// Whether the commit removed the journal and the lock.
        var hasEnded = false
        var commit: Int64 = 0
    }

    /// The state of a running transaction.
    private struct Run: Sendable {
        var work: Work
        var engine: TransactionEngine
        var written: Written
        /// The cause of the most recent step failure.
        var lastCause: Cause?
        var pauseMs = Limits.stepRetryMs
        var timeout = CleanUpTimer()

        init(_ work: Work) {
            self.work = work
            engine = work.engine
            written = Written(journal: work.job.journaled)
        }
    }

    private func execute(_ work: Work) async {
        var run = Run(work)
        defer {
            _ = running.withLock { $0.remove(work.engine.record.id) }
            work.reports.finish()
        }
        var effects = work.first
        while let effect = effects.first {
            effects.removeFirst()
            do {
                guard let event = try await execute(effect, &run) else { return }
                if run.engine.record.fence.token == 0 {
                    run.engine.locked(by: run.work.lock.fence)
                }
                effects += run.engine.next(on: event)
            } catch let refused as FirstWriteRejected {
                work.reports.yield(.ended(.failure(refused.why)))
                return
            } catch {
                return await leave(run.engine.record, run.work, run.written, error)
            }
        }
    }

    /// Returns the result of `effect`, or nil if the transaction has finished.
    private func execute(
        _ effect: TransactionEffect, _ run: inout Run
    ) async throws -> TransactionEvent? {
        let record = run.engine.record
        switch effect {
        case .journal(let record):
            pass("rest-journal")
            try await journal(record, nil, &run.work, &run.written)
            return .journaled
        case .handOver(let left, let record):
            pass("rest-hand-over")
            try await journal(record, left, &run.work, &run.written)
            log.warning(
                "cleanup step deferred until its node returns",
                metadata: [
                    "txn": "\(record.id)", "peer": "\(left.peer)",
                    "step": "\(left.step.name.rawValue)", "error": "\(run.lastCause?.text ?? "")",
                ])
            return .journaled
        case .run(let step):
            pass("rest-step")
            return await self.run(
                step, isUndo: false, record, journaled: run.written.journal, &run.timeout,
                &run.lastCause)
        case .runTogether(let steps):
            pass("rest-step")
            if case .running = record.phase, let cause = cancellation(record) {
                return .cancelled(cause: cause)
            }
            return await runTogether(steps, record, journaled: run.written.journal)
        case .undo(let step):
            pass("rest-undo")
            return await self.run(
                step, isUndo: true, record, journaled: run.written.journal, &run.timeout,
                &run.lastCause)
        case .commit(let committed):
            pass("rest-commit")
            if let cause = cancellation(record) { return .cancelled(cause: cause) }
            let event = try await commit(committed, &run.work, &run.written)
            pass("rest-committed")
            return event
        case .retryLater(let cause):
            try await pause(after: cause, &run)
            return .resume
        case .finish(let outcome):
            pass("rest-finish")
            if !run.written.hasEnded { try await finish(record, run.work, run.written, outcome) }
            report(outcome, record, run.written.commit, run.work)
            return nil
        }
    }

    /// Reports a failed step, and waits before the retry.
    private func pause(after cause: Cause, _ run: inout Run) async throws {
        let record = run.engine.record
        if cause != run.lastCause {
            log.warning(
                "transaction step failed", metadata: ["txn": "\(record.id)", "error": "\(cause)"])
        }
        run.lastCause = cause
        // If another gd2-rest has finished the transaction, the step failed only because its
        // journal is gone.
        if await isTaken(record.id, run.written) { throw Self.lockLost }
        if !Self.succeedsSoon(record, despite: cause) {
            run.work.reports.yield(.ended(.failure(Self.unfinished(record, cause))))
        }
        try await clock.sleep(.milliseconds(run.pauseMs))
        run.pauseMs = min(run.pauseMs * 2, Limits.stepRetryMaxMs)
    }

    /// Leaves the transaction to the next gd2-rest that finds its journal. A lock without a journal
    /// is released, because recovery would never find it.
    private func leave(
        _ record: TransactionRecord, _ work: Work, _ written: Written, _ error: any Error
    ) async {
        log.warning(
            "transaction interrupted and left for recovery",
            metadata: ["txn": "\(record.id)", "error": "\(error)"])
        var failure = GD2Error(converting: error)
        let isTaken = failure == Self.lockLost && written.hasBegun
        // Recovery may complete the job, so a retry must follow it instead of starting another.
        if written.hasBegun { failure.fields["job"] = record.job.description }
        work.reports.yield(isTaken ? .taken(failure) : .ended(.failure(failure)))
        // A lock that is taken with the first write always has a journal.
        guard written.journal == 0, work.commit != nil, work.lock.acquisition == nil else { return }
        abandon(
            AbandonedLock(
                lock: work.lock, object: record.lock, transaction: record.id,
                release: work.commit?.release ?? []))
        await dropAbandoned()
    }

    private func report(
        _ outcome: Outcome, _ record: TransactionRecord, _ revision: Int64, _ work: Work
    ) {
        log.notice(
            "transaction finished",
            metadata: [
                "txn": "\(record.id)", "operation": "\(record.operation.rawValue)",
                "outcome": "\(outcome)",
            ])
        switch outcome {
        case .committed: work.reports.yield(.ended(.success(revision)))
        case .undone(let cause):
            work.reports.yield(.ended(.failure(Self.failure(of: record, cause))))
        }
    }

    /// The cause, if a user has cancelled the job.
    private func cancellation(_ record: TransactionRecord) -> Cause? {
        let view = mirror.view
        return view.identity.flatMap { view.values[$0.keys.jobCancel(record.job)] }
            .map(Self.cancelled)
    }
}
