import NIOCore

/// The limits of the HTTP server and of the sender.
enum Limits {
    static let bodyBytes = 8 << 20
    /// The total size of all bodies in memory. Bodies up to `smallBodyBytes` are counted
    /// separately.
    static let bodiesBytes = 64 << 20
    static let smallBodyBytes = 64 << 10
    /// The size of one read from a connection. About ten are buffered while a request is handled.
    static let readBytes = 8 << 10
    /// The timeout of a request. Longer work continues in the background.
    static let requestSeconds = 60
    /// How long to wait for running requests at shutdown.
    static let drainTime: Duration = .milliseconds(400)
    static let idleSeconds: Int64 = 75
    /// How long to wait for a client to close a connection that gd2-rest has half-closed.
    static let lingering: TimeAmount = .seconds(2)
    /// How much of a request is read and discarded after its response, so that the client gets to
    /// read the response.
    static let droppedBytes = 1 << 20
    /// How much the head or the end of a discarded request counts against `droppedBytes`.
    static let droppedPartBytes = 1 << 10
    static let connectionsWaiting = 1_024
    /// The maximum number of open connections per listener. Further connections are closed
    /// immediately.
    static let connectionsMax = 10_000
    /// The maximum number of concurrent blocking requests, counted separately for local and network
    /// callers.
    static let requestsAtOnce = 1_024
    /// A shorter response fits into one packet anyway.
    static let compressedFromBytes = 1_400
    /// The maximum number of cached timers. There are only a few methods and statuses.
    static let timersMax = 256
    /// How often the certificates are checked. They are renewed 30 days before they expire.
    static let certificateCheckSeconds = 60.0
    /// How soon a check follows a change of the clock, or a failed write to the store.
    static let clockCheckEvery = Duration.seconds(5)
    /// The maximum size of a glustercli command's span, as JSON.
    static let spanBytes = 512
    /// The sender's timeouts for connecting to a webhook and for the whole request.
    static let webhookConnectMs: Int64 = 3_000
    static let webhookMs: Int64 = 6_000
    /// Shorter than ``webhookMs`` plus `WebhookPost.extraTime`.
    static let mailSeconds = 20
    /// The sender reads this much of a response, so that it can reuse the connection.
    static let webhookAnswerBytes = 16 << 10
    /// The part of a request's path that its span records.
    static let spanPathBytes = 200
}
