public import Feature
import StoreSchema

extension Feature {
    /// Taking volumes over from glusterd.
    public static let glusterdImport = Feature(
        name: "glusterd-import", gate: .glusterdImport, steps: [AdoptBricks()],
        handlers: [
            NodeRecords.handler, VolumeRecord.handler, GlusterdOrder.handler,
            GlusterdOrder.connectedHandler, QuotaFile.handler, LegacyRecords.handler,
            ConvertedLegacy.handler,
        ],
        routes: ([ImportCheckRoute.route, ImportVolumesRoute.route] + TakeOverRoutes.all).map {
            route in
            var route = route
            route.worksBesideGlusterd = true
            return route
        })
}

extension FeatureGate {
    /// gd2-brickd of older versions does not know the step that takes bricks over.
    static let glusterdImport = FeatureGate("glusterd-import", schema: 3)
}
