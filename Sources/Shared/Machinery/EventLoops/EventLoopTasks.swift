public import NIOCore
public import NIOPosix
import Synchronization

/// For HTTP connections, each of which is served on its own loop: as many threads as there are
/// cores, up to 4.
public let httpLoops = MultiThreadedEventLoopGroup(
    numberOfThreads: max(1, min(4, System.coreCount)))

/// Runs `body` and its child tasks on the thread of `loop`. Requests on the loop's sockets are then
/// handled without waking another thread, which costs about 50 µs each way
/// (docs/architecture.md). Disk I/O and long computations belong in ``offEventLoops(_:)``,
/// because they would stall all of the loop's connections.
public nonisolated(nonsending) func onEventLoop<Result, Failure: Error>(
    of loop: any EventLoop, _ body: () async throws(Failure) -> Result
) async throws(Failure) -> Result {
    try await prefer(EventLoopExecutor(loop), body)
}

/// Runs `body` on the process's main event loop, which also carries the gRPC connections.
public nonisolated(nonsending) func onEventLoop<Result, Failure: Error>(
    _ body: () async throws(Failure) -> Result
) async throws(Failure) -> Result {
    try await onEventLoop(of: MultiThreadedEventLoopGroup.singleton.next(), body)
}

/// Runs `body` and its child tasks on threads that may block or compute.
public nonisolated(nonsending) func offEventLoops<Result, Failure: Error>(
    _ body: () async throws(Failure) -> Result
) async throws(Failure) -> Result {
    try await prefer(globalConcurrentExecutor, body)
}

/// A preference only takes effect at the next executor switch, so force one on entry and on exit.
private nonisolated(nonsending) func prefer<Result, Failure: Error>(
    _ executor: any TaskExecutor, _ body: () async throws(Failure) -> Result
) async throws(Failure) -> Result {
    do throws(Failure) {
        let result = try await withTaskExecutorPreference(executor) { () throws(Failure) in
            await enterPreferred()
            return try await body()
        }
        await enterPreferred()
        return result
    } catch {
        await enterPreferred()
        throw error
    }
}

/// The counter keeps the compiler from optimizing the switch away.
@concurrent private func enterPreferred() async {
    switches.wrappingAdd(1, ordering: .relaxed)
}

private let switches = Atomic(0)

private final class EventLoopExecutor: TaskExecutor {
    private let loop: any EventLoop

    init(_ loop: any EventLoop) { self.loop = loop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }
}
