import Claims
import Daemon

/// The settings of gd2-csi.
package struct CSIConfiguration: DaemonConfiguration {
    var socket = "/csi/csi.sock"
    var services = ["controller", "node"]
    var driverName = "csi.gd2.gluster.org"
    var nodeId = ""
    var stateDirectory = "/var/lib/gd2-csi"
    var servers: [String] = []
    var endpoints = [RESTVolumes.localEndpoint]
    var tokenFile = ""
    var caFile = ""
    var volumePrefix = "k8s-"

    package static let meanings = RESTVolumes.meanings.merging([
        "socket": "Path of the CSI socket, with or without unix://.",
        "services": "The CSI services to run: controller, node or both.",
        "driver-name":
            "Name of the CSI driver. Do not change it after the driver has provisioned volumes, "
            + "because those volumes refer to the driver by this name.",
        "node-id":
            "Name of this node in the container orchestrator, such as Kubernetes. "
            + "If empty, the host name is used.",
        "state-directory":
            "Directory for the mount points and logs of GlusterFS clients. "
            + "It must be shared between the host and the container running the CSI node service.",
    ]) { $1 }

    package init() {}

    var socketPath: String { String(socket.trimmingPrefix("unix://").trimmingPrefix("unix:")) }
    var api: RESTVolumes { RESTVolumes(endpoints: endpoints, tokenFile: tokenFile, caFile: caFile) }

    func runs(_ service: String) -> Bool { services.contains { $0.lowercased() == service } }

    package func problems() -> [String] {
        var problems = ClaimOwner.problems(prefix: volumePrefix)
        if services.isEmpty
            || !services.allSatisfy({ ["controller", "node"].contains($0.lowercased()) })
        {
            problems.append("services must be controller, node or both")
        }
        if !socketPath.hasPrefix("/") { problems.append("socket must be an absolute path") }
        if !stateDirectory.hasPrefix("/") {
            problems.append("state-directory must be an absolute path")
        }
        // The rule for `GetPluginInfoResponse.name` in the specification.
        if driverName.wholeMatch(of: /[a-zA-Z0-9]([a-zA-Z0-9.-]{0,61}[a-zA-Z0-9])?/) == nil {
            problems.append(
                "invalid driver-name \"\(driverName)\": expected a domain name of up to 63 bytes")
        }
        do { _ = try MountSource.servers(servers) } catch { problems.append("\(error)") }
        return problems + (runs("controller") ? api.problems() : [])
    }
}
