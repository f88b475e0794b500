import EventLoops
import FoundationEssentials
import GD2Error
import GlusterModel
import Logging
import ServiceLifecycle
import StoreAPI
import StoreMirror
import Synchronization
import Transaction

/// Runs the jobs that wait for nodes, including those whose gd2-rest has died, and trims the
/// history of jobs and requests. A job's record is written together with the volume head that it
/// waits for. A single Txn that compares the record's modification revision finishes the job, so it
/// finishes exactly once.
final class JobController: Service {
    private struct Wait: Sendable {
        var job: JobID
        var wait: NodeWait
        var result: AsyncStream<WaitResult>.Continuation
    }

    /// The names of the unreachable nodes that will apply the change later, or the error.
    typealias WaitResult = Result<[String], GD2Error>

    let store: any KeyValueStore
    let mirror: StoreMirror
    private let session: Session
    private let events: EventRecorder
    private let convergence: Duration
    /// Returns which of the given nodes are known to be unreachable.
    private let unreachable: @Sendable (Set<PeerID>) async -> Set<PeerID>
    private let log: Logger
    private let waits: AsyncStream<Wait>
    private let waitGiver: AsyncStream<Wait>.Continuation
    private let running = Mutex<Set<JobID>>([])
    private let begun = Atomic(0)
    /// Reads job records from the mirror.
    let reader = JobReader()

    init(
        store: any KeyValueStore, mirror: StoreMirror, session: Session, events: EventRecorder,
        convergence: Duration,
        unreachable: @escaping @Sendable (Set<PeerID>) async -> Set<PeerID>, log: Logger
    ) {
        self.store = store
        self.mirror = mirror
        self.session = session
        self.events = events
        self.convergence = convergence
        self.unreachable = unreachable
        self.log = log
        (waits, waitGiver) = AsyncStream.makeStream(of: Wait.self)
    }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.adoptForEver() }
                group.addTask { await self.trimForEver() }
                for await wait in self.waits {
                    group.addTask { await onEventLoop { await self.execute(wait) } }
                }
                group.cancelAll()
            }
        }
    }

    // MARK: Starting jobs

    /// Returns a new job record for the request, owned by this node.
    func job(
        _ operation: String, _ volume: VolumeName, _ changeRequest: ChangeRequest,
        _ session: Session.Current
    ) async throws -> JobRecord {
        var job = JobRecord(
            id: changeRequest.job, operation: operation, object: "volume/\(volume)",
            by: changeRequest.by,
            startedMs: Date.nowMs)
        job.peer = try await mirror.identity(of: store).peer
        job.owner = session.id
        job.result = "/v1/volumes/\(volume)"
        return job
    }

    /// Stores a job that follows a workflow. ``TaskJobs`` advances it.
    func follow(
        _ task: JobRecord.FollowedTask, _ operation: String, object: String,
        _ changeRequest: ChangeRequest
    ) async throws {
        let identity = try await mirror.identity(of: store)
        var job = JobRecord(
            id: changeRequest.job, operation: operation, object: object, by: changeRequest.by,
            startedMs: Date.nowMs
        )
        (job.peer, job.owner) = (identity.peer, try await session.require().id)
        (job.isCommitted, job.task) = (true, task)
        let result = try await store.txn(
            if: [], then: [.put(key: identity.keys.job(job.id), value: RecordCoding.encode(job))])
        noteBegun()
        try await mirror.see(result.revision)
    }

    /// Counts a new history record, so that the history is trimmed when enough have accumulated.
    func noteBegun() { begun.add(1, ordering: .relaxed) }

    // MARK: Waits

    /// Starts a wait that continues even if the caller is cancelled. The stream yields one result.
    func begin(_ job: JobID, _ wait: NodeWait) -> AsyncStream<WaitResult> {
        let (results, result) = AsyncStream.makeStream(of: WaitResult.self)
        noteBegun()
        _ = running.withLock { $0.insert(job) }
        waitGiver.yield(Wait(job: job, wait: wait, result: result))
        return results
    }

    private func execute(_ wait: Wait) async {
        defer {
            _ = running.withLock { $0.remove(wait.job) }
            wait.result.finish()
        }
        do {
            let (view, nodes) = try await settled(wait.wait, unless: wait.job)
            if Self.hasEnded(wait.job, view, since: nodes),
                let ended = JobPresenter.record(wait.job, view)
            {
                wait.result.yield(ended.error.map { .failure(GD2Error($0)) } ?? .success([]))
                return
            }
            let failure = nodes.failure(view)
            // The client need not wait until the result is recorded.
            wait.result.yield(failure.map { .failure($0) } ?? .success(nodes.left(view)))
            try await end(wait.job) { job in
                job.ended(
                    failure == nil ? .done : .failed, error: failure.map(JobRecord.Failure.init),
                    atMs: Date.nowMs)
            }
        } catch {
            log.debug(
                "failed to finish job, leaving it for takeover",
                metadata: ["job": "\(wait.job)", "error": "\(error)"])
        }
    }

    /// Returns the view once all nodes are ready, the job has finished, or the timeout expires.
    /// Stops waiting for any node that is or becomes unreachable.
    func settled(
        _ wait: NodeWait, unless job: JobID? = nil
    ) async throws -> (MirrorView, NodeWait) {
        let end = ContinuousClock.now + convergence
        var nodes = wait
        while true {
            nodes.unreachable = await unreachable(nodes.peers)
            let now = nodes
            let left = end - .now
            do {
                let view = try await mirror.first(timeout: min(left, Limits.reachabilityEvery)) {
                    view in
                    now.isOver(view) || job.map { Self.hasEnded($0, view, since: now) } == true
                }
                return (view, nodes)
            } catch StoreError.timedOut {
                if left <= Limits.reachabilityEvery { return (mirror.view, nodes) }
            }
        }
    }

    /// True if the job was finished elsewhere. A record unchanged since the head was written is
    /// running.
    private static func hasEnded(_ job: JobID, _ view: MirrorView, since wait: NodeWait) -> Bool {
        guard let key = view.identity?.keys.job(job), let found = view.values[key],
            found.modRevision != wait.revision
        else { return false }
        return JobPresenter.record(job, view)?.state.hasEnded == true
    }

    /// Finishes a running job. Returns nil if it has already finished or no longer exists.
    @discardableResult func end(
        _ id: JobID, _ change: (JobRecord) -> JobRecord
    ) async throws -> JobRecord? {
        try await update(id) { job in job.state.hasEnded ? nil : change(job) }
    }

    /// Updates a job's record if `conditions` also hold. Returns nil if `change` returns nil or the
    /// job no longer exists. Tries the mirror's copy first; if that is stale, the write fails and
    /// the record is read from the store.
    @discardableResult func update(
        _ id: JobID, if conditions: [Compare] = [], _ change: (JobRecord) -> JobRecord?
    ) async throws -> JobRecord? {
        let key = try await mirror.identity(of: store).keys.job(id)
        var viewed = mirror.view.values[key]
        for _ in 0..<Limits.storeTries {
            do {
                var found = viewed
                viewed = nil
                if found == nil { found = try await store.get(key) }
                guard let known = found else { return nil }
                let job = try RecordCoding.decode(JobRecord.self, from: known.value)
                guard let new = change(job) else { return nil }
                let value = try RecordCoding.encode(new, updating: known.value)
                let result = try await store.txn(
                    if: [.modRevision(key: key, equals: known.modRevision)] + conditions,
                    then: events.adding(
                        StoredEvent.end(from: job, to: new), by: new.by,
                        to: [.put(key: key, value: value)]))
                if result.succeeded {
                    _ = try? await mirror.wait(for: result.revision, timeout: Limits.mirrorWait)
                    return new
                }
            } catch is StoreError {}
            try await Task.sleep(for: .milliseconds(Limits.stepRetryMs))
        }
        throw GD2Error(.unavailable, "cannot save job \(id) to the store; try again")
    }

    // MARK: Orphaned jobs

    private func adoptForEver() async {
        while !Task.isCancelled {
            let view = mirror.view
            for job in orphans().prefix(Limits.takeOversAtOnce) { await adopt(job) }
            let isBusy = reader.records(view).contains { !$0.state.hasEnded }
            if !isBusy { await session.waitWhileIdle(since: view) }
            do {
                try await Tick.next(
                    every: .milliseconds(Limits.takeOverEveryMs),
                    skipping: isBusy ? 0 : Limits.takeOversSkipped
                ) { [number = view.number] in self.mirror.view.number == number }
            } catch { return }
        }
    }

    /// Returns the jobs that no node is running. `TransactionRunner` recovers jobs with a journal.
    private func orphans() -> [JobRecord] {
        let view = mirror.view
        guard view.freshness == .current, let keys = view.identity?.keys, session.takesOver
        else { return [] }
        let (busy, own) = (running.withLock { $0 }, session.now?.id)
        return reader.records(view).filter { job in
            let journal = keys.transaction(TransactionID(high: job.id.high, low: job.id.low))
            guard !job.state.hasEnded, !busy.contains(job.id), view.values[journal] == nil
            else { return false }
            if job.owner == own { return job.waitsFor != nil }
            return view.values[keys.session(job.owner)] == nil
        }
    }

    private func adopt(_ job: JobRecord) async {
        do {
            let own = try await session.require()
            let identity = try await mirror.identity(of: store)
            let journal = identity.keys.transaction(
                TransactionID(high: job.id.high, low: job.id.low))
            let owner = job.owner
            let adopted = try await update(
                job.id, if: [.createRevision(key: journal, equals: 0)]
            ) { job in
                guard !job.state.hasEnded, job.owner == owner else { return nil }
                guard job.waitsFor != nil || job.task != nil else { return Self.lost(job) }
                var job = job
                job.owner = own.id
                job.peer = identity.peer
                return job
            }
            guard let adopted, !adopted.state.hasEnded, let volume = adopted.waitsFor else {
                return
            }
            log.notice(
                "took over orphaned job",
                metadata: ["job": "\(job.id)", "operation": "\(job.operation)"])
            let view = mirror.view
            guard let known = ClusterState(view).volumes[volume],
                let revision = view.values[identity.keys.job(job.id)]?.createRevision
            else {
                try await end(job.id, Self.lost)
                return
            }
            _ = begin(job.id, NodeWait(volume: known, revision: revision))
        } catch {
            log.debug(
                "failed to take over job", metadata: ["job": "\(job.id)", "error": "\(error)"])
        }
    }

    /// Fails a job whose volume is gone, or that was left by a gd2-rest that does not record jobs.
    private static func lost(_ job: JobRecord) -> JobRecord {
        job.ended(
            .failed,
            error: JobRecord.Failure(
                code: ErrorCode.unavailable.rawValue,
                message:
                    "the outcome of \(job.operation) on \(job.object) is unknown; check whether "
                    + "the change was applied"
            ),
            atMs: Date.nowMs)
    }

    // MARK: History

    private func trimForEver() async {
        var pause = Limits.historyCheckEvery
        while !Task.isCancelled {
            _ = try? await mirror.first(timeout: pause) { _ in
                self.begun.load(ordering: .relaxed) >= Limits.jobsBetweenChecks
            }
            do {
                try await Tick.next(every: .milliseconds(Limits.takeOverEveryMs))
                let count = begun.load(ordering: .relaxed)
                try await trim()
                begun.subtract(count, ordering: .relaxed)
                pause = Limits.historyCheckEvery
            } catch {
                pause = .zero
                log.debug("failed to trim job history", metadata: ["error": "\(error)"])
            }
        }
    }

    /// Deletes jobs that finished over a week ago, requests older than a day, and the oldest
    /// records beyond the count limits. Key reservations expire with their session.
    func trim() async throws {
        let keys = try await mirror.identity(of: store).keys
        let jobs = JobRecord.surplus(
            of: reader.records(mirror.view), nowMs: Date.nowMs, keep: Limits.jobsKept,
            ageMs: Limits.jobsKeptMs)
        let found = try await store.list(prefix: keys.requests).values.filter { $0.lease == 0 }
        let now = Date.nowMs
        let byAge = found.map { value in
            let record = try? RecordCoding.decode(RequestRecord.self, from: value.value)
            return (key: value.key, startedMs: record?.startedMs ?? 0)
        }.sorted { $0.startedMs < $1.startedMs }
        let surplus = max(0, byAge.count - Limits.requestsKept)
        let old = byAge.prefix { now - $0.startedMs > Limits.requestsKeptMs }.count
        let gone = jobs.map(keys.job) + byAge.prefix(max(surplus, old)).map(\.key)
        for start in stride(from: 0, to: gone.count, by: StoreAPI.Limits.txnOperationsMax) {
            let part = gone.dropFirst(start).prefix(StoreAPI.Limits.txnOperationsMax)
            _ = try await store.txn(if: [], then: part.map { .delete(key: $0) })
        }
    }
}
