import Daemon
import Feature
import GD2Error
import NIOPosix
import Processes
import StoreAPI

/// Handles gd2-rest's queries about this node itself, as opposed to its bricks.
struct HostHandlers {
    let cluster: ClusterClient
    let directory: ConfigurationDirectory?

    var all: [NodeHandler] {
        let (cluster, directory) = (cluster, directory)
        return [
            NodeHandler(HostCalls.clock) { _, _ throws(GD2Error) in
                try? await NIOThreadPool.singleton.runIfActive { TimeService.isSynchronized }
            },
            NodeHandler(HostCalls.ignoredFiles) { _, _ in directory?.unreadFiles() ?? [] },
            // gd2-brickd is only allowed to connect to localhost.
            NodeHandler(HostCalls.blocked) { ports, _ throws(GD2Error) in
                try await cluster.blocked(ports)
            },
            NodeHandler(WebhookCalls.send) { event, _ throws(GD2Error) in
                try await cluster.send(event)
            },
        ]
    }
}
