import Synchronization

/// Finished spans that are waiting to be exported.
public final class SpanQueue: Sendable {
    @TaskLocal public static var shared = SpanQueue()

    private let spans = Mutex<[Span]>([])
    private let wakes = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// Supports only one reader.
    public var arrivals: AsyncStream<Void> { wakes.stream }

    public func add(_ span: Span) {
        spans.withLock { if $0.count < Limits.spansWaiting { $0.append(span) } }
        wakes.continuation.yield()
    }

    public func take() -> [Span] { spans.withLock { exchange(&$0, with: []) } }
}
