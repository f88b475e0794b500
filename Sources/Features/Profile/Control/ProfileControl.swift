import Feature
import FeatureModel

extension ControlPart {
    static let profile = ControlPart(.profile, routes: ProfileRoutes.all)
}
