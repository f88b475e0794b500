import GRPCCore
import Synchronization

/// Blocks calls to an endpoint unless its etcd is known to hold this cluster.
final class EndpointGate: ClientInterceptor {
    /// Set during the calls that check the endpoint, which bypass the gate.
    @TaskLocal static var isProbing = false

    private let closed = Mutex<String?>("gd2-store has not checked this etcd endpoint yet")

    /// Why the gate is closed, or nil if it is open.
    var reason: String? {
        get { closed.withLock { $0 } }
        set { closed.withLock { $0 = newValue } }
    }

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingClientRequest<Input>, context: ClientContext,
        next:
            @concurrent (StreamingClientRequest<Input>, ClientContext) async throws ->
            StreamingClientResponse<Output>
    ) async throws -> StreamingClientResponse<Output> {
        if !Self.isProbing, let reason { throw RPCError(code: .unavailable, message: reason) }
        return try await next(request, context)
    }
}
