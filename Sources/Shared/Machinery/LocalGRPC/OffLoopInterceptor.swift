import EventLoops
public import GRPCCore

/// Moves the calls of the given services off the event loops, where calls run by default. Use it
/// for services that block on disks or other programs, or are CPU-intensive.
public struct OffLoopInterceptor: ServerInterceptor {
    private let services: Set<ServiceDescriptor>

    public init(_ services: Set<ServiceDescriptor>) { self.services = services }

    @concurrent public func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        guard services.contains(context.descriptor.service) else {
            return try await next(request, context)
        }
        return try await offEventLoops { try await next(request, context) }
    }
}
