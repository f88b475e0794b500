import Feature
import FeatureModel

extension ControlPart {
    static let brickDetails = ControlPart(
        .brickDetails, routes: [BrickDetailRoutes.details, BrickDetailRoutes.daemons],
        admission: TrashDirectoryAdmission())
}
