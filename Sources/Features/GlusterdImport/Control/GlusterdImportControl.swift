import Feature
import FeatureModel

extension ControlPart {
    static let glusterdImport = ControlPart(
        .glusterdImport,
        routes: [ImportCheckRoute.route, ImportVolumesRoute.route] + TakeOverRoutes.all)
}
