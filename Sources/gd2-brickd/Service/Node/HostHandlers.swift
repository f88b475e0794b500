import Feature
import GD2Error
import NIOPosix
import Processes
import StoreAPI

/// Answers what gd2-rest asks of this host rather than of its bricks.
struct HostHandlers {
    let cluster: ClusterClient

    var all: [NodeHandler] {
        let cluster = cluster
        return [
            NodeHandler(HostQuestion.clock) { _, _ throws(GD2Error) in
                try? await NIOThreadPool.singleton.runIfActive { TimeService.isSynchronized }
            },
            // This program may reach only localhost.
            NodeHandler(HostQuestion.blocked) { ports, _ throws(GD2Error) in
                try await cluster.blocked(ports)
            },
            NodeHandler(WebhookQuestion.send) { event, _ throws(GD2Error) in
                try await cluster.send(event)
            },
        ]
    }
}
