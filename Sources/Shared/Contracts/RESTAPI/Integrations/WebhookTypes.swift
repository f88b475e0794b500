/// A webhook, which receives every event by `POST`. A deletion needs only `url`.
///
/// Follows GlusterD2.
public struct WebhookReq: Hashable, Sendable, Codable {
    /// HTTP or HTTPS URL of the receiver, without a user name or password.
    public var url: String
    /// Bearer token to send in the `Authorization` header.
    public var token: String?
    /// Secret with which each event is signed. After the prefix `whsec_`, the key is in base64.
    public var secret: String?

    public init(url: String, token: String? = nil, secret: String? = nil) {
        self.url = url
        self.token = token
        self.secret = secret
    }
}

/// The delivery status of a webhook.
public struct WebhookInfo: Hashable, Sendable, Codable {
    /// URL of the receiver.
    public var url: String
    /// True if events are signed with a secret.
    public var isSigned: Bool
    /// Number of events that have not been delivered yet.
    public var waiting: Int
    /// When the receiver last accepted an event (RFC 3339, UTC). Absent if it never has.
    public var taken: String?
    /// Why the next event cannot be delivered. Absent if delivery works.
    public var problem: String?
    /// When the problem began (RFC 3339, UTC).
    public var problemSince: String?
    /// The most recent events that were not delivered and will not be retried.
    public var failed: [WebhookFailure]

    private enum CodingKeys: String, CodingKey {
        case url, waiting, taken, problem, failed
        case isSigned = "signed"
        case problemSince = "problem-since"
    }

    public init(
        url: String, isSigned: Bool, waiting: Int, taken: String?, problem: String?,
        problemSince: String?, failed: [WebhookFailure]
    ) {
        self.url = url
        self.isSigned = isSigned
        self.waiting = waiting
        self.taken = taken
        self.problem = problem
        self.problemSince = problemSince
        self.failed = failed
    }
}

/// An event that a webhook rejected, or events that expired before they could be sent.
public struct WebhookFailure: Hashable, Sendable, Codable {
    /// ID of the rejected event. Absent for expired events.
    public var id: String?
    /// Type of the rejected event. Absent for expired events.
    public var name: String?
    /// Time of the failure (RFC 3339, UTC).
    public var time: String
    /// Why the delivery failed.
    public var error: String

    public init(id: String?, name: String?, time: String, error: String) {
        self.id = id
        self.name = name
        self.time = time
        self.error = error
    }
}
