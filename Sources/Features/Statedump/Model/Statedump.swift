package import Feature

extension Feature {
    /// Bricks and daemons write what they are doing into files.
    package static let statedump = Feature(name: "statedump")
}
