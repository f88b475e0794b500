/// The category of a failed request. Each interface maps it to its own status: HTTP status in
/// RESTAPI, exit status in CLIClient, gRPC status in LocalGRPC.
public enum ErrorCode: String, Sendable, Codable, CaseIterable {
    /// The request is invalid regardless of the current state.
    case invalid
    /// The caller is not authenticated.
    case unauthenticated
    /// The caller does not have permission.
    case notAllowed = "not-allowed"
    case notFound = "not-found"
    /// The current state does not allow the request, or another operation holds the lock.
    case conflict
    /// Another object depends on the target (GD2's 424 for snapshots).
    case dependency
    /// The version that the caller specified is not the current one.
    case preconditionFailed = "precondition-failed"
    case tooLarge = "too-large"
    case tooManyRequests = "too-many-requests"
    /// A required component is unavailable. The request may succeed if it is retried.
    case unavailable
    /// The request timed out, but may still have taken effect.
    case timedOut = "timed-out"
    /// A bug or a corrupt file.
    case `internal`
}

/// An error that is returned to a caller in another process.
///
/// `message` is a clause that can follow a colon. It names the object and gives the next step. The
/// underlying cause is logged where the error is created, and is never sent.
public struct GD2Error: Error, Equatable, Sendable, CustomStringConvertible {
    public var code: ErrorCode
    public var message: String
    /// GD2's error fields: for example `["brick": "/b1", "peer": "…"]`.
    public var fields: [String: String]

    public init(_ code: ErrorCode, _ message: String, fields: [String: String] = [:]) {
        self.code = code
        self.message = message
        self.fields = fields
    }

    public var description: String { message }
}
