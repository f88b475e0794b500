import Feature
import FeatureModel

extension ControlPart {
    static let profile = ControlPart(.profile, dependents: nil, routes: ProfileRoutes.all)
}
