import Feature
import FeatureModel

extension ControlPart {
    static let blockVolumes = ControlPart(
        .blockVolumes, dependents: BlockDependents(), routes: BlockRoutes.all,
        checks: [UnlistedImages.healthCheck])
}
