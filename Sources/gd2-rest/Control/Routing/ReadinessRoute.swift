import GD2Error
import RESTAPI
import StoreMirror

/// `GET /ready`, for Kubernetes and load balancers.
///
/// A node is ready once it has a view of the store, even a stale one: without quorum it still
/// serves mounts from that view, so it must stay in the load balancer. `?current=true` also
/// requires the view to be current.
struct ReadinessRoute: Sendable {
    let mirror: StoreMirror

    var listed: [RouteHandler] {
        [
            .reply(API.ready, waits: false) { call in
                try Self.check(mirror.view, needsCurrent: call.flag("current"))
                return Reply()
            }
        ]
    }

    static func check(_ view: MirrorView, needsCurrent: Bool) throws(GD2Error) {
        guard view.identity != nil else {
            throw GD2Error(
                .unavailable,
                "this node has not connected to the store (etcd) yet; "
                    + "check the logs of gd2-store and etcd"
            )
        }
        guard !needsCurrent || view.freshness == .current else {
            throw GD2Error(
                .unavailable,
                "this node's copy of the cluster configuration may be out of date; "
                    + "see glustercli cluster status")
        }
    }
}
