import GD2Error
public import GRPCCore

/// Converts an error that a service throws into a status that can be sent to the caller.
public struct ErrorInterceptor: ServerInterceptor {
    public init() {}

    @concurrent public func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        var response: StreamingServerResponse<Output>
        do { response = try await next(request, context) } catch { throw Self.status(for: error) }
        // A streaming method runs, and throws, while its response is produced.
        guard case .success(var contents) = response.accepted else { return response }
        let produce = contents.producer
        contents.producer = { writer in
            do { return try await produce(writer) } catch { throw Self.status(for: error) }
        }
        response.accepted = .success(contents)
        return response
    }

    /// An error from a call to etcd or to another node has that response's headers as metadata,
    /// including `:status`. A pseudo-header is invalid in trailers (RFC 9113 8.3), and grpc-swift
    /// then closes the connection with all its other calls (`ServerConnectionManagementHandler`).
    /// Other headers, such as a notice that this node was removed, don't apply to the caller.
    private static func status(for error: any Error) -> any Error {
        if let error = error as? GD2Error { return error.rpcError }
        guard var relayed = error as? RPCError else { return error }
        relayed.metadata.removeAll { key, _ in !GD2Error.usesMetadata(key) }
        return relayed
    }
}
