package import Feature
package import StoreSchema

extension Feature {
    /// Upgrades GlusterFS one node at a time, without interrupting clients.
    package static let rollout = Feature(name: "rollout", gate: .rollout)
}

extension FeatureGate {
    /// A node with an older gd2 would never start its upgrade.
    package static let rollout = FeatureGate("rollout", schema: 3)
}
