import Claims
import EventLoops
import GRPCCore
import Logging

/// Converts errors to the status codes that the CSI specification assigns to them.
struct StatusInterceptor: ServerInterceptor {
    let log: Logger

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        do { return try await offEventLoops { try await next(request, context) } } catch {
            let status = error as? RPCError ?? ClaimError(error).status
            if status.code != .aborted {
                log.warning(
                    "CSI call failed",
                    metadata: [
                        "call": "\(context.descriptor.method)", "error": "\(status.message)",
                    ])
            }
            throw status
        }
    }
}

extension ClaimError {
    /// external-provisioner assumes that nothing was created, except after `aborted`, `unavailable`
    /// and a timeout (pkg/controller/controller.go, `checkError`).
    var status: RPCError {
        let code: RPCError.Code =
            switch kind {
            case .invalid: .invalidArgument
            case .notFound: .notFound
            case .denied: .permissionDenied
            case .outOfRange: .outOfRange
            case .noSpace: .resourceExhausted
            case .exists: .alreadyExists
            case .refused: .failedPrecondition
            case .busy: .aborted
            case .unavailable: .unavailable
            }
        return RPCError(code: code, message: description)
    }
}
