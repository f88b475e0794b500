import GRPCCore

/// Serves a stream whose requests a voter usually handles itself. The stream to etcd opens only
/// when a request needs it, because etcd would otherwise carry two idle streams for each node.
func relayOnDemand<Request: Sendable>(
    _ requests: RPCAsyncSequence<Request, any Error>, _ context: ServerContext,
    handles: @escaping @Sendable (Request) async throws -> Bool,
    relay: @escaping @Sendable (AsyncStream<Request>) async throws -> Void
) async throws {
    let relayed = AsyncStream.makeStream(
        of: Request.self, bufferingPolicy: .bufferingOldest(Limits.relayedRequestsMax))
    let needed = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    try await withThrowingTaskGroup(of: Bool.self) { group in
        group.addTask {
            for try await request in requests where try await !handles(request) {
                if case .dropped = relayed.continuation.yield(request) {
                    throw RPCError(code: .unavailable, message: "etcd is not reading requests")
                }
                needed.continuation.yield()
            }
            relayed.continuation.finish()
            needed.continuation.finish()
            return false
        }
        group.addTask {
            if await needed.stream.contains(where: { true }) { try await relay(relayed.stream) }
            return true
        }
        group.addTask {
            try await context.cancellation.cancelled
            throw RPCError(code: .unavailable, message: "gd2-store is stopping")
        }
        defer { group.cancelAll() }
        for try await isDone in group where isDone { return }
    }
}
