/// Limits that all daemons share.
enum Limits {
    /// The open file limit to request, if the hard limit allows it.
    static let openFiles: UInt = 65_536
    /// A daemon does not start with a lower limit. Its loops and sockets need about forty.
    static let openFilesMin: UInt = 128
    /// Event loops for gRPC and related work. With one, dependent calls stay on the same thread.
    /// HTTP clients have separate loops (`EventLoopTasks.httpLoops`).
    static let eventLoops = 1
    static let metricSeries = 5_000
    /// The maximum size of a configuration file.
    static let fileBytes = 1 << 20
    static let lineBytes = 4_096
    /// A scrape that sends nothing, or reads nothing, is cut off.
    static let metricsIdleSeconds: Int64 = 10
    /// The number of keep-alive notifications per systemd watchdog interval.
    static let watchdogFraction = 3
}
