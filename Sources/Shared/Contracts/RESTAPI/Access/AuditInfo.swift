/// The audit record of one request for a change.
public struct AuditInfo: Hashable, Sendable, Codable {
    /// Outcome of an audited request. `begun`: it is still running, or gd2-rest exited before it
    /// finished. `denied`: the user's role does not allow it.
    public enum Result: String, Hashable, Sendable, Codable, CaseIterable {
        case begun
        case done, failed
        case denied
    }

    /// ID of the record. If the request started a job, this is also the job's ID.
    public var id: String
    /// Time of the request (RFC 3339, UTC).
    public var time: String
    /// The user who sent the request.
    public var user = ""
    /// The caller's network address, or its uid if it used the local socket.
    public var from = ""
    /// Name of the node that received the request.
    public var node = ""
    /// Operation ID of the route, such as `VolumeStop`.
    public var action = ""
    /// URL path of the request.
    public var path = ""
    /// The affected object: `volume/NAME`, `peer/NAME`, `user/NAME` or `cluster`.
    public var object = ""
    /// Fields of the request body, without secrets.
    public var request: [String: String] = [:]
    /// Outcome of the request.
    public var result = Result.begun
    /// Error message of a request that failed or was denied.
    public var error: String?
    /// Previous values of the object's settings that changed.
    public var before: [String: String] = [:]
    /// New values of the object's settings that changed.
    public var after: [String: String] = [:]

    public init(id: String, time: String) {
        self.id = id
        self.time = time
    }
}
