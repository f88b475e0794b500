import Feature
import FeatureModel
import GD2Error

extension NodePart {
    static let geoReplication = NodePart(
        handlers: SiteHandlers.all + SecondaryMount.handlers + AuthorizedKeyFiles.handlers + [
            WorkerReport.handler, AcceptedKeys.handler, SyncTimeHandlers.seed,
            SyncTimeHandlers.reset, SyncTimeHandlers.filled, SyncTimeHandlers.history,
            NodeHandler(GeoCalls.online) { id, node throws(GD2Error) in
                try await node.onlineBricks(of: node.knownVolume(id))
            },
        ],
        mounted: [SecondaryMount.list, SecondaryMount.measure],
        reconcilers: [WorkerReconciler().reconciler])
}
