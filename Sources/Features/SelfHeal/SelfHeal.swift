public import Feature
import RESTAPI

extension Feature {
    /// Copies that have missed writes are repaired from the others.
    public static let selfHeal = Feature(
        name: "self-heal", daemons: [SelfHealDaemon()], upkeep: HealUpkeep(), roles: FullHeal.roles,
        answers: HealQuestion.answers, mounted: [FileHeal.work],
        routes: HealRoutes.all.needing(.operator),
        examine: HealHealth.examine, measure: HealHealth.measure,
        checkRemoval: HealHealth.check)
}
