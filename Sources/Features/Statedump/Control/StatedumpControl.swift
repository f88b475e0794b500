import Feature
import FeatureModel

extension ControlPart {
    static let statedump = ControlPart(
        .statedump, routes: [StatedumpRoute.route, LogRotateRoute.route])
}
