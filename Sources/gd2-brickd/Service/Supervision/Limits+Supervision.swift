/// Limits for process supervision.
extension Limits {
    /// Successive delays before restarting a process that exited unexpectedly. The last one repeats
    /// indefinitely, because an offline brick is worse than another attempt.
    static let backOff: [Duration] = [
        .milliseconds(100), .milliseconds(300), .seconds(1), .seconds(2), .seconds(5),
        .seconds(10), .seconds(30),
    ]
    /// How long a daemon's restart waits for gd2-pmap to serve a node's new address.
    static let newAddressSeconds = 60
    /// The number of consecutive exits after which a process is reported as failed.
    static let failuresReported = 4
    /// The failure count is reset after a process has been online for this time.
    static let healthyAfter: Duration = .seconds(60)
    /// A process that has not signed in within this time is killed and restarted.
    static let startTime: Duration = .seconds(120)
    /// Between SIGTERM and SIGKILL.
    static let stopTime: Duration = .seconds(10)
}
