import NIOCore

/// The limits of the HTTP server and of the sender.
enum Limits {
    static let bodyBytes = 8 << 20
    /// All bodies that are in memory, together; those up to `smallBodyBytes` apart.
    static let bodiesBytes = 64 << 20
    static let smallBodyBytes = 64 << 10
    /// What is read of a connection at a time. Some ten of these wait while a request is answered.
    static let readBytes = 8 << 10
    /// One request; longer work goes on without its client.
    static let requestSeconds = 60
    /// What is being answered when a stop comes may be answered within this time.
    static let drainTime: Duration = .milliseconds(400)
    static let idleSeconds: Int64 = 75
    /// A client has this long to take the end of a connection that gd2-rest has closed.
    static let lingering: TimeAmount = .seconds(2)
    /// What is read of a request after its answer, so that its client comes to read that.
    static let droppedBytes = 1 << 20
    /// What the head and the end of a request that is dropped count of that.
    static let droppedPartBytes = 1 << 10
    static let connectionsWaiting = 1_024
    static let backlog: Int32 = 4_096
    /// Open connections of each door; one more is closed at once.
    static let connectionsMax = 10_000
    /// Requests that wait for something: so many of local callers, and as many from the network.
    static let requestsAtOnce = 1_024
    /// A shorter answer fits into one packet anyway.
    static let compressedFromBytes = 1_400
    /// Kept timers; a request has one of a few methods and statuses.
    static let timersMax = 256
    /// How often the certificates are looked at; they are renewed 30 days before their end.
    static let certificateLookEvery = Duration.seconds(6 * 3_600)
    /// The span of one of glustercli's commands, as JSON.
    static let spanBytes = 512
    /// The sender's timeouts for connecting to a webhook and for the whole request.
    static let webhookConnectMs: Int64 = 3_000
    static let webhookMs: Int64 = 6_000
    /// The sender reads this much of a response, so that it can reuse the connection.
    static let webhookAnswerBytes = 16 << 10
    /// The part of a request's path that its span records.
    static let spanPathBytes = 200
}
