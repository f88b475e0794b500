import NIOCore

/// Limits for listening sockets.
enum Limits {
    static let backlog: Int32 = 4_096
    /// Without a free descriptor nothing is accepted for this long.
    static let pause: TimeAmount = .milliseconds(500)
    /// The time for connections accepted before the gate closed to reach their server.
    static let settleTime: Duration = .milliseconds(100)
}
