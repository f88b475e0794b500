import Feature
import FeatureModel

extension ControlPart {
    static let glusterdImport = ControlPart(
        .glusterdImport, dependents: nil, credentials: nil,
        routes: [ImportCheckRoute.route, ImportVolumesRoute.route] + TakeOverRoutes.all)
}
