import Feature
import FeatureModel

extension ControlPart {
    /// No route admits users who are limited to some volumes: the keys open root's SSH on whole
    /// nodes.
    static let geoReplication = ControlPart(
        .geoReplication,
        routes: SessionRoutes.all + GeoConfigRoutes.all + GeoKeyRoutes.all + Promotion.routes,
        admission: SessionAdmission(), reconcilers: [ActiveWorkers().reconciler],
        roles: ActiveWorkers.roles, examine: SessionHealth.examine)
}
