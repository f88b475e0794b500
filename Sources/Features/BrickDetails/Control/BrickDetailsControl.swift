import Feature
import FeatureModel

extension ControlPart {
    static let brickDetails = ControlPart(
        .brickDetails, dependents: nil, credentials: nil,
        routes: [BrickDetailRoutes.details, BrickDetailRoutes.daemons],
        admission: TrashDirectoryAdmission())
}
