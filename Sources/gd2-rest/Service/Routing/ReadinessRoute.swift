import GD2Error
import HTTPTypes
import Hummingbird
import RESTAPI
import StoreMirror

/// `GET /ready`, for Kubernetes and load balancers.
///
/// A node is ready once it has a view of the store, even a stale one: without quorum it still
/// serves mounts from that view, so it must stay in the load balancer. `?current=true` also
/// requires the view to be current.
struct ReadinessRoute: Sendable {
    let mirror: StoreMirror

    var listed: [ListedRoute] {
        [
            ListedRoute(
                name: "Ready", method: .get, path: "/ready", query: [.flag("current")], waits: false
            ) { request, _ in
                try Self.check(mirror.view, needsCurrent: request.flag("current"))
                return Response(status: .ok)
            }
        ]
    }

    static func check(_ view: MirrorView, needsCurrent: Bool) throws(GD2Error) {
        guard view.identity != nil else {
            throw GD2Error(
                .unavailable,
                "this node has not reached its store yet; check the logs of gd2-store and etcd")
        }
        guard !needsCurrent || view.freshness == .current else {
            throw GD2Error(
                .unavailable,
                "this node's view of the store is stale; see glustercli cluster status")
        }
    }
}
