import GRPCCore
import NIOCore
import Synchronization

/// Prevents a node that runs no etcd from dialing it. Once grpc-swift starts connecting, it retries
/// forever, which would be half of such a node's idle cost.
final class DialGate: ClientInterceptor {
    private struct State {
        var isOpen = true
        /// The held connection attempts, at most one per connection.
        var held: [EventLoopPromise<Void>] = []
    }
    private let state = Mutex(State())

    func set(isOpen: Bool) {
        let held = state.withLock { state in
            defer { state = State(isOpen: isOpen) }
            return state.held
        }
        for attempt in held { attempt.succeed() }
    }

    /// Succeeds when a connection attempt may proceed.
    func pass(on loop: any EventLoop) -> EventLoopFuture<Void> {
        state.withLock { state in
            if state.isOpen { return loop.makeSucceededVoidFuture() }
            let attempt = loop.makePromise(of: Void.self)
            state.held.append(attempt)
            return attempt.futureResult
        }
    }

    /// Fails calls while the gate is closed. Otherwise they would wait for the held attempt.
    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingClientRequest<Input>, context: ClientContext,
        next:
            @concurrent (StreamingClientRequest<Input>, ClientContext) async throws ->
            StreamingClientResponse<Output>
    ) async throws -> StreamingClientResponse<Output> {
        guard state.withLock({ $0.isOpen }) else {
            throw RPCError(
                code: .unavailable,
                message: "etcd does not run on this node because the node is not an etcd member")
        }
        return try await next(request, context)
    }
}
