package import Feature

extension Feature {
    /// Clears the locks of a hung client.
    package static let locks = Feature(name: "locks")
}
