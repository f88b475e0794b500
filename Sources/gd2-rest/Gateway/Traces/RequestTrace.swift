import HTTPTypes
import Hummingbird
import HummingbirdCore
import RESTAPI
import RESTControl
import StoreAPI
import StoreMirror
import Traces

/// Traces changes, and reads that carry a trace context.
struct RequestTrace {
    private var span: Span

    init?(_ route: RouteDescription, _ request: Request, _ view: MirrorView) {
        guard let settings = StoredTracing(view) else { return nil }
        let parent = HTTPField.Name(TraceContext.header).flatMap { request.headers[$0] }.flatMap(
            TraceContext.init(header:))
        span = Span("\(request.method) \(route.path)", below: parent)
        guard parent != nil || route.method != .get, span.context.isAmong(settings.fraction) else {
            return nil
        }
        span.attributes["url.path"] = String(
            decoding: request.uri.path.utf8.prefix(Limits.spanPathBytes),
            as: UTF8.self)
    }

    /// Runs `body` in the span. Error responses include the trace ID too.
    func run(_ body: () async throws -> Response) async -> Response {
        var response: Response
        do { response = try await span.run(body) } catch {
            response = .failure(Responder.failure(error))
        }
        if let name = HTTPField.Name(traceHeader) { response.headers[name] = span.context.trace }
        return response
    }
}
