/// Limits of the SunRPC transport.
extension Limits {
    /// The maximum record size. The largest message from GlusterFS is a SIGNIN with a path.
    static let recordBytes = 1 << 20
    /// The total size of incomplete records across all connections. Above it, connections that hold
    /// more than `partialBytesFree` are closed.
    static let partialBytes = 64 << 20
    static let partialBytesFree = 8 << 10
    /// A connection is closed if a partial record is not completed within this time.
    static let partialRecordSeconds: Int64 = 30
    /// Every call gets a response within this time, SYSTEM_ERR if necessary.
    static let callSeconds = 30
    /// Responses are flushed when they reach this size, or when all calls from one read are
    /// handled.
    static let answerBytes = 64 << 10
    /// A connection keeps a response buffer of up to this size for its next call.
    static let reusedAnswerBytes = 256
    /// Reading from a connection pauses while its waiting calls total this many bytes.
    static let waitingBytes = 64 << 10
    /// The maximum number of open TCP connections. Further connections are closed immediately.
    static let connectionsMax = 20_000
}
