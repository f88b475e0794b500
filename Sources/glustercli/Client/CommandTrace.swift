import RESTAPI
import Synchronization
import Traces

/// Groups all requests of a command into one trace. With tracing off, the only cost is a header.
package enum CommandTrace {
    private static let recorder = Mutex<APIClient?>(nil)

    /// `name` must not contain arguments, which may be secrets.
    package static func run(_ name: @autoclosure () -> String, _ command: () async throws -> Void)
        async throws
    {
        let parent = environmentValue("TRACEPARENT").flatMap(TraceContext.init(header:))
        let span = Span("", below: parent)
        var failure: (any Error)?
        do { try await Span.$current.withValue(span.context, operation: command) } catch {
            failure = error
        }
        if var client = recorder.withLock({ $0 }) {
            client.timeout = .seconds(2)
            let request = CommandSpanReq(
                name: name(), span: "\(span.context)", parent: parent?.description,
                microseconds: UInt32(clamping: (Span.nowNs - span.startNs) / 1_000))
            _ = try? await client.send("POST", CommandSpanReq.path, request)
        }
        if let failure { throw failure }
    }

    static func note(_ client: APIClient) { recorder.withLock { $0 = client } }
}
