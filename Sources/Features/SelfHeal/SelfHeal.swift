public import Feature
import RESTAPI

extension Feature {
    /// Copies that have missed writes are repaired from the others.
    public static let selfHeal = Feature(
        name: "self-heal", daemons: [SelfHealDaemon()], upkeep: HealUpkeep(),
        routine: FillWatcher(), roles: FullHeal.roles,
        answers: HealQuestion.answers + CopyQuestion.answers, mounted: [FileHeal.work],
        routes: HealRoutes.all.needing(.operator),
        examine: HealHealth.examine, measure: HealHealth.measure,
        admission: CopyAdmission())
}
