public import NIOCore
import NIOPosix
import Synchronization

/// What `body` gives, which may block: it has a thread of its own. Nil after `limit`, though the
/// thread stays busy until `body` returns: a dead disk or name server can't be interrupted.
public func blocking<Value: Sendable>(
    within limit: TimeAmount, _ body: @escaping @Sendable () -> Value
) async -> Value? {
    await withCheckedContinuation { continuation in
        let answer = FirstAnswer(continuation)
        NIOThreadPool.singleton.submit { _ in answer.give(body()) }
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
