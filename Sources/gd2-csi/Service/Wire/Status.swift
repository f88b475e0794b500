import Claims
import EventLoops
import GRPCCore
import GlusterModel
import Logging

/// Runs a call, and converts its error to the status that the CSI specification assigns to it. An
/// interceptor could not do this, because gRPC has replaced an unknown error by then.
func serving<Response>(
    _ context: ServerContext, _ log: Logger, _ call: () async throws -> Response
) async throws(RPCError) -> Response {
    do { return try await offEventLoops(call) } catch {
        let error = ClaimError(error)
        if error.kind != .busy {
            log.warning(
                "CSI call failed",
                metadata: ["call": "\(context.descriptor.method)", "error": "\(error)"])
        }
        throw error.status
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
        return RPCError(code: code, message: Redaction.text(description))
    }
}
