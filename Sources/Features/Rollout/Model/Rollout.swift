package import Feature
package import StoreSchema

extension Feature {
    /// Upgrades GlusterFS on one node after the other, while clients go on.
    package static let rollout = Feature(name: "rollout", gate: .rollout)
}

extension FeatureGate {
    /// An older node would never take its turn.
    package static let rollout = FeatureGate("rollout", schema: 3)
}
