package import Feature

extension Feature {
    /// What bricks have done, how long it took, and for which files.
    package static let profile = Feature(name: "profile")
}
