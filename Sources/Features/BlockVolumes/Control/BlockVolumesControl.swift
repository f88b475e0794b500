import Feature
import FeatureModel

extension ControlPart {
    static let blockVolumes = ControlPart(
        .blockVolumes, dependents: nil, routes: BlockRoutes.all, admission: BlockAdmission(),
        checks: [UnlistedImages.healthCheck])
}
