package import Feature

extension Feature {
    /// Recovers volumes that are missing from or outdated in a restored store, and restores deleted
    /// volumes from the trash.
    package static let reattach = Feature(name: "reattach")
}
