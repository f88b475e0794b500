import NIOCore
import NIOPosix

/// Runs a closure on an event loop after a delay, unless it is cancelled first. It uses the
/// caller's loop if there is one, so unlike `Task.sleep` it wakes no other thread.
public struct LoopTimer: Sendable {
    private let scheduled: Scheduled<Void>

    public init(after delay: Duration, _ body: @escaping @Sendable () -> Void) {
        let loop =
            MultiThreadedEventLoopGroup.currentEventLoop
            ?? MultiThreadedEventLoopGroup.singleton.next()
        scheduled = loop.scheduleTask(in: TimeAmount(delay), body)
    }

    public func cancel() { scheduled.cancel() }
}
