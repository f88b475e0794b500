import EventLoops
import Glibc
import Logging
import ServiceLifecycle
import Synchronization

/// Exits the daemon shortly after a response is sent. Its unit restarts it with the state on disk.
final class Restarter: Service {
    enum Exit { case graceful, immediate }

    private let requests: AsyncStream<Void>
    private let requestContinuation: AsyncStream<Void>.Continuation
    private let isDelivered = Mutex<(@Sendable () -> Bool)?>(nil)
    private let clock: ServiceClock
    private let log: Logger

    init(log: Logger, clock: ServiceClock = .system) {
        self.log = log
        self.clock = clock
        (requests, requestContinuation) = AsyncStream.makeStream(of: Void.self)
    }

    func soon() { requestContinuation.yield() }

    /// Makes a requested restart exit as soon as `isDelivered` returns true, without a graceful
    /// shutdown. After a join, a shutdown would only serve and save the node's previous cluster.
    func skipShutdown(when isDelivered: @escaping @Sendable () -> Bool) {
        self.isDelivered.withLock { $0 = isDelivered }
    }

    /// Returns when a restart is requested, or when the task is cancelled.
    func requested() async { for await _ in requests { return } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while let exit = try? await self.nextExit() {
                self.log.notice("restarting")
                switch exit {
                case .graceful: kill(getpid(), SIGTERM)
                case .immediate: _exit(EXIT_SUCCESS)
                }
            }
        }
    }

    /// Waits for a request, and then for the last response to be delivered.
    func nextExit() async throws -> Exit {
        await requested()
        let end = clock.now() + Limits.gracefulExit
        repeat {
            try await clock.sleep(Limits.exitPoll)
            if isDelivered.withLock({ $0 })?() == true { return .immediate }
        } while clock.now() < end
        return .graceful
    }
}
