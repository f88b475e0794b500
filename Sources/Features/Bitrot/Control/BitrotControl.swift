import Feature
import FeatureModel

extension ControlPart {
    static let bitrot = ControlPart(
        .bitrot, dependents: nil, credentials: nil, routes: BitrotRoutes.all + [BitrotRepair.route],
        reconcilers: [ScrubSchedule.reconciler],
        roles: ScrubSchedule.roles, checks: [BitrotHealth.healthCheck])
}
