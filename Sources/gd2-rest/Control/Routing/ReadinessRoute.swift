import EventLoops
import GD2Error
import RESTAPI
import StoreMirror

/// `GET /ready`, for Kubernetes and load balancers.
///
/// A node is ready once it has a view of the store, even a stale one: without quorum it still
/// serves mounts from that view, so it must stay in the load balancer. `?current=true` also
/// requires the view to be current, and to include this node.
struct ReadinessRoute: Sendable {
    let cluster: ClusterAccess

    var listed: [RouteHandler] {
        let began = cluster.local.clock.now()
        return [
            .reply(API.ready, waits: false) { call in
                let needsCurrent = try call.flag("current")
                try require(current: needsCurrent, uptime: cluster.local.clock.now() - began)
                return Reply()
            }
        ]
    }

    private func require(current needsCurrent: Bool, uptime: Duration) throws {
        let view = cluster.mirror.view
        do {
            try Self.check(view, needsCurrent: needsCurrent)
            if needsCurrent { _ = try cluster.current() }
        } catch let error as GD2Error where uptime < Limits.startupTime {
            // A view with an age was current before, so the node has lost the store.
            guard view.freshness == .current || view.freshness == .stale(age: nil) else {
                throw error
            }
            throw GD2Error(error.code, error.message, fields: [startingField: "true"])
        }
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
