import Feature
import FeatureModel

extension ControlPart {
    static let statedump = ControlPart(
        .statedump, dependents: nil, credentials: nil,
        routes: [StatedumpRoute.route, LogRotateRoute.route],
        admission: StatedumpPathAdmission())
}
