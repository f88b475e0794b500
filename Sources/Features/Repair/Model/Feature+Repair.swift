package import Feature
package import StoreSchema

extension Feature {
    /// Rebuilds the bricks of failed nodes and devices on other devices.
    package static let repair = Feature(name: "repair", gate: .repair)
}

extension FeatureGate {
    /// A node with an older gd2 could be chosen to run the repair, and would do nothing.
    package static let repair = FeatureGate("repair", schema: 4)
}
