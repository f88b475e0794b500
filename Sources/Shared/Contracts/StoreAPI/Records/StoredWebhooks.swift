/// `webhooks/hooks/<id>`: a webhook that receives all events.
public struct StoredWebhook: Hashable, Sendable, Codable {
    public var schema = 1
    public var url: String
    /// Sent unchanged with each event, if set.
    public var token: String?
    /// The key that signs each event. If nil, events are unsigned.
    public var secret: String?
    /// The last event before the webhook was added, if any.
    public var after: String?

    public init(url: String, token: String?, secret: String?, after: String? = nil) {
        self.url = url
        self.token = token
        self.secret = secret
        self.after = after
    }
}

/// `webhooks/sent/<id>`: the delivery progress of a webhook.
public struct StoredDelivery: Hashable, Sendable, Codable {
    public struct Problem: Hashable, Sendable, Codable {
        public var message: String
        public var sinceMs: Int64

        public init(message: String, sinceMs: Int64) {
            self.message = message
            self.sinceMs = sinceMs
        }
    }

    /// An event that will not be retried.
    public struct Refusal: Hashable, Sendable, Codable {
        /// Nil for events that were deleted before they could be sent.
        public var event: String?
        public var name: String?
        public var message: String
        public var atMs: Int64

        public init(event: String?, name: String?, message: String, atMs: Int64) {
            self.event = event
            self.name = name
            self.message = message
            self.atMs = atMs
        }
    }

    public var schema = 1
    /// The last event that the webhook accepted or rejected.
    public var last: String?
    /// When the webhook last accepted an event.
    public var takenMs: Int64?
    /// Why the next event cannot be delivered, or nil if there is no known problem.
    public var problem: Problem?
    /// The most recently rejected events, oldest first.
    public var refused: [Refusal] = []

    public init() {}
}
