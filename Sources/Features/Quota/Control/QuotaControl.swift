import Feature
import FeatureModel

extension ControlPart {
    static let quota = ControlPart(
        .quota, dependents: nil, routes: QuotaRoutes.all + LimitRoutes.all)
}
