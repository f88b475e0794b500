import Feature
import FeatureModel

extension ControlPart {
    static let blockVolumes = ControlPart(
        .blockVolumes, routes: BlockRoutes.all, admission: BlockAdmission(),
        checks: [UnlistedImages.healthCheck])
}
