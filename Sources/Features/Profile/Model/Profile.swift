package import Feature

extension Feature {
    /// I/O statistics of bricks: operation counts, latencies and the busiest files.
    package static let profile = Feature(name: "profile")
}
