/// Who is to be sent all events, as in GD2. `DELETE` looks at the URL alone.
public struct WebhookReq: Hashable, Sendable, Codable {
    public var url: String
    /// Sent as `Authorization: bearer`.
    public var token: String?
    /// Signs each event.
    public var secret: String?

    public init(url: String, token: String? = nil, secret: String? = nil) {
        self.url = url
        self.token = token
        self.secret = secret
    }
}

/// How a webhook fares. Not in GD2.
public struct WebhookInfo: Hashable, Sendable, Codable {
    public var url: String
    public var isSigned: Bool
    /// Events that it hasn't got yet.
    public var waiting: Int
    /// Time in UTC (RFC 3339) of the last event that it took.
    public var taken: String?
    /// Why it doesn't get the next one, and since when.
    public var problem: String?
    public var problemSince: String?
    /// The last events that it was not given.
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

/// An event that a webhook refused, or events that went before they could be sent.
public struct WebhookFailure: Hashable, Sendable, Codable {
    public var id: String?
    public var name: String?
    public var time: String
    public var error: String

    public init(id: String?, name: String?, time: String, error: String) {
        self.id = id
        self.name = name
        self.time = time
        self.error = error
    }
}
