import Feature
import FeatureModel

extension ControlPart {
    static let quota = ControlPart(
        .quota, dependents: QuotaDependents(), credentials: nil,
        routes: QuotaRoutes.all + LimitRoutes.all,
        reconcilers: [LimitRecovery.reconciler, ClaimLimits().reconciler])
}
