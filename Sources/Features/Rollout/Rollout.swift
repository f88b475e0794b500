public import Feature
public import StoreSchema

extension Feature {
    /// Upgrades GlusterFS on one node after the other, while clients go on.
    public static let rollout = Feature(
        name: RolloutRecord.feature, gate: .rollout, routine: NodeTurn(),
        answers: UpgradeProgram.answers, routes: RolloutRoutes.all)
}

extension FeatureGate {
    /// An older node would never take its turn.
    public static let rollout = FeatureGate("rollout", schema: 3)
}
