package import Feature

extension Feature {
    /// Takes locks away from a client that hangs.
    package static let locks = Feature(name: "locks")
}
