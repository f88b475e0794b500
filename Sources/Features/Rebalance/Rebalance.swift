public import Feature
import RESTAPI
public import StoreSchema

extension Feature {
    /// Files move to where a volume's present bricks want them.
    public static let rebalance = Feature(
        name: "rebalance", gate: .rebalance, daemons: [RebalanceDaemon()],
        answers: RebalanceQuestion.answers + [RebalanceProgress.answer, RootLayout.answer],
        routes: RebalanceRoutes.all.needing(.operator) + ShrinkRoutes.all,
        taskEvents: RebalanceEvents.between, taskProgress: RebalanceProgress.measure,
        admission: SetRemovalAdmission(), emptyBrick: ShrinkRoutes.empty)
}

extension FeatureGate {
    /// Programs of older versions know no tasks of volumes, and don't serve this daemon.
    public static let rebalance = FeatureGate("rebalance", schema: 3)
}
