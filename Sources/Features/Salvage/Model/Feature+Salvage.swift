package import Feature

extension Feature {
    /// Recovers volumes from the labels on their bricks, after the store is lost.
    package static let salvage = Feature(name: "salvage")
}
