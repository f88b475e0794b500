public import EventLoops
import GD2Error
public import Logging
public import RESTAPI
import Synchronization

/// Runs the background tasks of one daemon, each independently of the others.
public final class ReconcilerDriver<Context: Sendable>: Sendable {
    public enum Readiness: Sendable {
        case ready(Context)
        case paused(reason: String)
    }

    private let tasks: [DrivenTask<Context>]
    private let program: String
    private let log: Logger
    private let clock: ServiceClock
    private let readiness: @Sendable () -> Readiness

    /// The maximum delay between daemon startup and the first run of a periodic task.
    private static var firstRun: Duration { .seconds(30) }

    public init(
        _ reconcilers: [Reconciler<Context>], program: String, log: Logger,
        clock: ServiceClock = .system, readiness: @escaping @Sendable () -> Readiness
    ) {
        tasks = reconcilers.map { DrivenTask($0) }
        self.program = program
        self.log = log
        self.clock = clock
        self.readiness = readiness
    }

    /// Runs until it is cancelled.
    public func run() async {
        await withDiscardingTaskGroup { group in
            for task in tasks { group.addTask { await self.serve(task) } }
            // Tasks with the same period share a timer, so that an idle daemon rarely wakes up.
            for case .every(let period) in Set(tasks.map(\.reconciler.schedule)) {
                group.addTask { await self.tick(every: period) }
            }
        }
    }

    /// Wakes the tasks that run after the store changes.
    public func noteChange() {
        for task in tasks {
            if case .afterChanges = task.reconciler.schedule { task.wakes.continuation.yield() }
        }
    }

    /// Returns the matching tasks, after starting them if `starts` is true.
    public func list(_ filter: TaskFilter, starts: Bool = false) -> [TaskInfo] {
        tasks.filter { filter.name == nil || $0.reconciler.name == filter.name }.map { task in
            if starts {
                task.state.withLock { $0.isRequested = true }
                task.wakes.continuation.yield()
            }
            return info(of: task)
        }.filter { !filter.onlyStuck || $0.state == .stuck }
    }

    func activeSubjects(of name: String) -> Set<String> {
        tasks.first { $0.reconciler.name == name }?.state.withLock { Set($0.active.keys) } ?? []
    }

    private func info(of task: DrivenTask<Context>) -> TaskInfo {
        let reconciler = task.reconciler
        var info = TaskInfo(
            name: reconciler.name, program: program, summary: reconciler.summary,
            deadlineSeconds: reconciler.deadline.components.seconds)
        if case .every(let period) = reconciler.schedule {
            info.periodSeconds = period.components.seconds
        }
        let state = task.state.withLock { $0 }
        state.fill(&info, at: clock.now())
        return info
    }

    private func tick(every period: Duration) async {
        var pause = min(period, Self.firstRun)
        while (try? await clock.sleep(pause)) != nil {
            pause = period
            for task in tasks where task.reconciler.schedule == .every(period) {
                task.wakes.continuation.yield()
            }
        }
    }

    private func serve(_ task: DrivenTask<Context>) async {
        await withDiscardingTaskGroup { group in
            for await _ in task.wakes.stream {
                var pause: Duration?
                if case .afterChanges(let time) = task.reconciler.schedule { pause = time }
                if let pause, !task.state.withLock({ $0.isRequested }) {
                    guard (try? await clock.sleep(pause)) != nil else { return }
                }
                let isRequested = task.state.withLock { $0.beginPass() }
                guard let runs = await dueRuns(of: task) else { continue }
                for run in runs {
                    guard await waitForCapacity(in: task) else { return }
                    let now = clock.now()
                    let isStarted = task.state.withLock {
                        $0.start(run.subject, at: now, isRequested: isRequested)
                    }
                    if isStarted { group.addTask { await self.perform(run, of: task) } }
                }
                let (subjects, ms) = (Set(runs.map(\.subject)), clock.unixMs())
                task.state.withLock { $0.endPass(subjects: subjects, atMs: ms) }
                if pause != nil, !runs.isEmpty { task.wakes.continuation.yield() }
            }
        }
    }

    /// Returns nil if the task is paused.
    private func dueRuns(of task: DrivenTask<Context>) async -> [ReconcilerRun]? {
        switch readiness() {
        case .paused(let reason):
            task.state.withLock { $0.pause(reason) }
            return nil
        case .ready(let context):
            do { return try await task.reconciler.runs(context) } catch {
                return [ReconcilerRun { throw error }]
            }
        }
    }

    /// Returns false if the driver is cancelled.
    private func waitForCapacity(in task: DrivenTask<Context>) async -> Bool {
        while true {
            let now = clock.now()
            if task.state.withLock({ $0.hasCapacity(at: now) }) { return !Task.isCancelled }
            let cancel = clock.after(ReconcilerState.turn) { task.progress.continuation.yield() }
            defer { cancel() }
            var isWoken = false
            for await _ in task.progress.stream {
                isWoken = true
                break
            }
            guard isWoken else { return false }
        }
    }

    private func perform(_ run: ReconcilerRun, of task: DrivenTask<Context>) async {
        while true {
            var failure: String?
            do { try await run.body() } catch {
                failure = (error as? GD2Error)?.message ?? "\(error)"
            }
            if Task.isCancelled { return }
            let (now, ms) = (clock.now(), clock.unixMs())
            let end = task.state.withLock { [failure] in
                $0.finish(run.subject, error: failure, at: now, ms: ms)
            }
            if end.isNewError, let failure {
                let text = run.subject.isEmpty ? failure : "\(run.subject): \(failure)"
                log.warning(
                    "task failed",
                    metadata: ["task": "\(task.reconciler.name)", "error": "\(text)"])
            }
            guard end.repeats else { break }
        }
        task.progress.continuation.yield()
    }
}

private final class DrivenTask<Context: Sendable>: Sendable {
    let reconciler: Reconciler<Context>
    let state: Mutex<ReconcilerState>
    let wakes = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    /// Signals that another run may be able to start.
    let progress = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(_ reconciler: Reconciler<Context>) {
        self.reconciler = reconciler
        state = Mutex(
            ReconcilerState(deadline: reconciler.deadline, concurrency: reconciler.concurrency))
    }
}
