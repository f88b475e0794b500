import GRPCCore
import NIOCore
import Synchronization

/// Keeps a node that runs no etcd from dialing it. Once grpc-swift has been asked for a connection,
/// it retries for ever, which would be half of what such a node costs while idle.
final class DialGate: ClientInterceptor {
    private struct State {
        var isOpen = true
        /// A connection has one attempt under way.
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

    /// Succeeds when an attempt to connect may go on.
    func pass(on loop: any EventLoop) -> EventLoopFuture<Void> {
        state.withLock { state in
            if state.isOpen { return loop.makeSucceededVoidFuture() }
            let attempt = loop.makePromise(of: Void.self)
            state.held.append(attempt)
            return attempt.futureResult
        }
    }

    /// Calls would wait for the attempt that is held.
    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingClientRequest<Input>, context: ClientContext,
        next:
            @concurrent (StreamingClientRequest<Input>, ClientContext) async throws ->
            StreamingClientResponse<Output>
    ) async throws -> StreamingClientResponse<Output> {
        guard state.withLock({ $0.isOpen }) else {
            throw RPCError(code: .unavailable, message: "this node is not a member of the store")
        }
        return try await next(request, context)
    }
}
