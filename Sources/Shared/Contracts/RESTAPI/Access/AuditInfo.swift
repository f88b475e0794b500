/// One request for a change, as it is stored and shown. Not in GD2.
public struct AuditInfo: Hashable, Sendable, Codable {
    public enum Result: String, Hashable, Sendable, Codable, CaseIterable {
        /// It still runs, or its gd2-rest did not see the end.
        case begun
        case done, failed
        /// The user's role does not allow it.
        case denied
    }

    /// Also that of its job, if it became one.
    public var id: String
    /// In UTC (RFC 3339).
    public var time: String
    public var user = ""
    /// The caller's address, or its uid on the node.
    public var from = ""
    /// The node that took the request.
    public var node = ""
    /// The route's name: `VolumeStop`.
    public var action = ""
    public var path = ""
    /// `volume/gv0`, `peer/h1`, `user/ann` or `cluster`.
    public var object = ""
    /// The fields of the request's body, without secrets.
    public var request: [String: String] = [:]
    public var result = Result.begun
    public var error: String?
    /// The values of the object that differ before and after it.
    public var before: [String: String] = [:]
    public var after: [String: String] = [:]

    public init(id: String, time: String) {
        self.id = id
        self.time = time
    }
}
