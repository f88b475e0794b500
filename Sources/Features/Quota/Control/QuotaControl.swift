import Feature
import FeatureModel

extension ControlPart {
    static let quota = ControlPart(.quota, routes: QuotaRoutes.all + LimitRoutes.all)
}
