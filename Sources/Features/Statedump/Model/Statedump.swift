package import Feature

extension Feature {
    /// Dumps the internal state of bricks and daemons to files.
    package static let statedump = Feature(name: "statedump")
}
