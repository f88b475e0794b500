import NIOCore

/// Limits for listening sockets.
enum Limits {
    static let backlog: Int32 = 4_096
    /// Without a free descriptor nothing is accepted for this long.
    static let pause: TimeAmount = .milliseconds(500)
    /// The time that a stopping server gives its running calls to finish.
    static let graceTime: Duration = .milliseconds(100)
}
