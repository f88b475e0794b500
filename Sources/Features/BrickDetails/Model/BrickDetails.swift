package import Feature

extension Feature {
    /// Reports the memory usage, clients and pending calls of bricks.
    package static let brickDetails = Feature(name: "brick-details")
}
