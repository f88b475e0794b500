import Glibc
import Logging
import ServiceLifecycle

/// Exits the daemon shortly after a response is sent. Its unit restarts it with the state on disk.
final class Restarter: Service {
    private let requests: AsyncStream<Void>
    private let requestContinuation: AsyncStream<Void>.Continuation
    private let log: Logger

    init(log: Logger) {
        self.log = log
        (requests, requestContinuation) = AsyncStream.makeStream(of: Void.self)
    }

    func soon() { requestContinuation.yield() }

    /// Returns when a restart is requested, or when the task is cancelled.
    func requested() async { for await _ in requests { return } }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                await self.requested()
                try? await Task.sleep(for: .milliseconds(Limits.gracefulExitMs))
                guard !Task.isCancelled else { return }
                self.log.notice("restarting")
                kill(getpid(), SIGTERM)
            }
        }
    }
}
