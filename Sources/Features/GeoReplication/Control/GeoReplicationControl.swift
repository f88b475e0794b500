import Feature
import FeatureModel

extension ControlPart {
    /// Users who are limited to some volumes cannot use these routes, because the keys grant SSH
    /// access as root to whole nodes.
    static let geoReplication = ControlPart(
        .geoReplication, dependents: SessionDependents(), credentials: GeoCredentials(),
        routes: SessionRoutes.all + GeoConfigRoutes.all + GeoKeyRoutes.all + Promotion.routes,
        admission: SessionAdmission(), reconcilers: [ActiveWorkers().reconciler],
        roles: ActiveWorkers.roles, checks: [SessionHealth.healthCheck])
}
