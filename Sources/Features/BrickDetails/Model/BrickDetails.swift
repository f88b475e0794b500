package import Feature

extension Feature {
    /// What bricks say of their memory, clients and calls.
    package static let brickDetails = Feature(name: "brick-details")
}
