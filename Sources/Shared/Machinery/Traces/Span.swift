import Glibc

/// One timed piece of work in a trace.
public struct Span: Hashable, Sendable {
    public var name: String
    public var context: TraceContext
    public var parent: TraceContext?
    /// Unix time.
    public var startNs = Span.nowNs
    public var endNs: Int64 = 0
    public var attributes: [String: String] = [:]
    public var error: String?
    /// Nil if the span belongs to the exporting program.
    public var program: String?

    /// The current task's span. If nil, nothing is recorded.
    @TaskLocal public static var current: TraceContext?

    public init(_ name: String, below parent: TraceContext?) {
        self.name = name
        self.parent = parent
        context = TraceContext(below: parent)
    }

    public static var nowNs: Int64 {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        return Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec)
    }

    /// Runs `body` as this span, and records it.
    public func run<Value>(_ body: () async throws -> Value) async rethrows -> Value {
        var span = self
        defer {
            span.endNs = Self.nowNs
            SpanQueue.shared.add(span)
        }
        do { return try await Self.$current.withValue(context, operation: body) } catch {
            span.error = String(decoding: "\(error)".utf8.prefix(Limits.errorBytes), as: UTF8.self)
            throw error
        }
    }
}

/// Runs `body`, in a new child span if a trace is active.
public func traced<Value>(_ name: @autoclosure () -> String, _ body: () async throws -> Value)
    async rethrows -> Value
{
    guard let parent = Span.current else { return try await body() }
    return try await Span(name(), below: parent).run(body)
}
