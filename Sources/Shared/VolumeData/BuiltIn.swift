package import Feature
import StoreSchema

/// Heal, rebalance and brick removal. These features cannot be disabled, so their other parts are
/// in the daemons: `BuiltInControl` in gd2-rest and `NodePart.all` in gd2-brickd.
package enum BuiltIn {
    package static let features: [Feature] = [.selfHeal, .rebalance]
}

extension Feature {
    package static let selfHeal = Feature(name: "self-heal", daemons: [SelfHealDaemon()])
    package static let rebalance = Feature(
        name: "rebalance", gate: FeatureGate("rebalance", schema: 3), daemons: [RebalanceDaemon()])
}
