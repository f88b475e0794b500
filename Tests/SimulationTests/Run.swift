import CJobs
import EventLoops
import Logging

/// One run of a program on a node. Its tasks and pending actions end with it, wherever they are.
///
/// A world has one thread, which runs all tasks too. That is why its classes are `Sendable` without
/// locks.
final class Run: @unchecked Sendable {
    let node: Int
    private let world: World
    var isAlive = true
    /// The program is suspended (SIGSTOP) until this time, and then resumes with stale state.
    var pausedUntil = Duration.zero

    init(node: Int, in world: World) {
        self.node = node
        self.world = world
    }

    /// Runs `action`. Tasks that it starts or wakes belong to this program.
    func perform(_ action: () -> Void) {
        gd2_jobs_divert(
            { job, context in
                let run = Unmanaged<Run>.fromOpaque(context).takeUnretainedValue()
                run.world.after(.zero, in: run) { gd2_job_run(job) }
            }, Unmanaged.passUnretained(self).toOpaque())
        action()
        gd2_jobs_divert(nil, nil)
    }

    func start(_ body: @escaping @Sendable () async throws -> Void) {
        world.after(.zero, in: self) { Task.detached { try? await body() } }
    }

    /// Suspends a task until its completion is called, which must happen in this program.
    func wait<Value: Sendable>(_ begin: (@escaping (Value) -> Void) -> Void) async throws -> Value {
        let (values, continuation) = AsyncStream.makeStream(of: Value.self)
        begin { continuation.yield($0) }
        for await value in values { return value }
        throw CancellationError()
    }

    func sleep(_ time: Duration) async throws {
        try await wait { wake in world.after(time, in: self) { wake(()) } }
    }

    var clock: ServiceClock {
        var clock = ServiceClock(
            now: { self.world.now }, unixMs: { Int64(self.world.now / .milliseconds(1)) },
            sleep: { try await self.sleep($0) })
        clock.hasEventLoops = false
        clock.after = { time, body in
            nonisolated(unsafe) var isCancelled = false
            self.world.after(time, in: self) { if !isCancelled { body() } }
            return { isCancelled = true }
        }
        return clock
    }

    var log: Logger {
        Logger(label: "") { _ in
            Trace(node: node, world: world, logLevel: world.isTraced ? .info : .critical)
        }
    }

    private struct Trace: LogHandler {
        let node: Int
        let world: World
        var logLevel: Logger.Level
        var metadata = Logger.Metadata()

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { metadata[key] }
            set { metadata[key] = newValue }
        }

        func log(event: LogEvent) {
            world.trace("node \(node): \(event.message) \(event.metadata ?? [:])")
        }
    }
}
