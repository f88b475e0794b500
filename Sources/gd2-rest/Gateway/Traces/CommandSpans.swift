import FoundationEssentials
import GD2Error
import Hummingbird
import HummingbirdCore
import RESTAPI
import Traces

/// Accepts spans from glustercli, which may be unable to reach the collector. This changes no
/// state, so any user may do it and it is not audited.
enum CommandSpans {
    static func take(_ request: Request) async throws -> Response {
        let json = try? await request.body.collect(upTo: Limits.spanBytes)
        guard let json,
            let body = try? JSONDecoder().decode(
                CommandSpanReq.self, from: Data(json.readableBytesView)),
            let context = TraceContext(header: body.span)
        else {
            throw GD2Error(
                .invalid,
                "the request body must be a trace span of at most \(Limits.spanBytes) bytes")
        }
        var span = Span(body.name, below: body.parent.flatMap(TraceContext.init(header:)))
        (span.context, span.program, span.endNs) = (context, "glustercli", span.startNs)
        span.startNs -= Int64(body.microseconds) * 1_000
        SpanQueue.shared.add(span)
        return Response(status: .noContent)
    }
}
