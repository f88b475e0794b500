import Feature
import FeatureModel

extension ControlPart {
    static let blockVolumes = ControlPart(
        .blockVolumes, dependents: BlockDependents(), credentials: nil, routes: BlockRoutes.all,
        checks: [UnlistedImages.healthCheck])
}
