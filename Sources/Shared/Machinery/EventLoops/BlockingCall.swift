public import NIOCore
public import NIOPosix
import Synchronization

/// Runs the blocking `body` on a pool thread. Returns nil after `limit`, but the thread stays busy
/// until `body` returns, because a call to a dead disk or name server cannot be interrupted.
public func blocking<Value: Sendable>(
    within limit: TimeAmount, on pool: NIOThreadPool = .singleton,
    _ body: @escaping @Sendable () -> Value
) async -> Value? {
    await withCheckedContinuation { continuation in
        let answer = FirstAnswer(continuation)
        pool.submit { _ in answer.give(body()) }
        MultiThreadedEventLoopGroup.singleton.next().scheduleTask(in: limit) { answer.give(nil) }
    }
}

private final class FirstAnswer<Value: Sendable>: Sendable {
    private let waiting: Mutex<CheckedContinuation<Value?, Never>?>

    init(_ continuation: CheckedContinuation<Value?, Never>) { waiting = Mutex(continuation) }

    func give(_ value: Value?) {
        let continuation = waiting.withLock { waiting in
            defer { waiting = nil }
            return waiting
        }
        continuation?.resume(returning: value)
    }
}
