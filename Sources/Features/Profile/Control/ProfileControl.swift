import Feature
import FeatureModel

extension ControlPart {
    static let profile = ControlPart(
        .profile, dependents: nil, credentials: nil, routes: ProfileRoutes.all)
}
