public import Feature
import RESTAPI
public import StoreSchema

extension Feature {
    /// Copies of volumes at other sites.
    public static let geoReplication = Feature(
        name: Sessions.kind, gate: .geoReplication, daemons: [GeoWorkers(), UserMount()],
        nodeReconcilers: [WorkerReconciler().reconciler],
        reconcilers: [ActiveWorkers().reconciler], roles: ActiveWorkers.roles,
        handlers: SiteQuestion.handlers + [
            WorkerReport.handler, ActiveWorkers.handler, AcceptedKeys.handler, Promotion.handler,
            SecondaryContents.handler, SecondarySpace.handler, SyncTime.handler,
        ],
        mounted: [SecondaryContents.work, SecondarySpace.work],
        // Its keys open root's SSH on whole nodes.
        routes: (SessionRoutes.all + ConfigRoutes.all + KeyRoutes.all + Promotion.routes).needing(
            .admin, isScoped: false), taskEvents: SessionEvents.between,
        examine: SessionHealth.examine, admission: SessionAdmission(),
        requiredOptions: Sessions.requiredOptions,
        inherit: InheritedSessions.convert
    )
}

extension FeatureGate {
    /// Older programs start no workers, and keep no records of features.
    public static let geoReplication = FeatureGate("geo-replication", schema: 3)
}
