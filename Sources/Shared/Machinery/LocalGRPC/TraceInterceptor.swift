public import GRPCCore
import Traces

/// Propagates the current span from a caller to the server's task.
public struct TraceInterceptor: ClientInterceptor, ServerInterceptor {
    public init() {}

    @concurrent public func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingClientRequest<Input>, context: ClientContext,
        next:
            @concurrent (StreamingClientRequest<Input>, ClientContext) async throws ->
            StreamingClientResponse<Output>
    ) async throws -> StreamingClientResponse<Output> {
        var request = request
        if let span = Span.current {
            request.metadata.replaceOrAddString("\(span)", forKey: TraceContext.header)
        }
        return try await next(request, context)
    }

    @concurrent public func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        let header = request.metadata[stringValues: TraceContext.header].first { _ in true }
        guard let span = header.flatMap(TraceContext.init(header:)) else {
            return try await next(request, context)
        }
        var response = try await Span.$current.withValue(span) { try await next(request, context) }
        // A method with a streaming response runs only after `next` has returned.
        if case .success(let contents) = response.accepted {
            response = StreamingServerResponse(metadata: contents.metadata) { writer in
                try await Span.$current.withValue(span) { try await contents.producer(writer) }
            }
        }
        return response
    }
}
