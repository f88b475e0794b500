import Claims
package import Daemon
import FoundationEssentials
import GRPCCore
import Glibc
import LocalGRPC
import Logging
package import ServiceLifecycle

/// Wires gd2-csi's services.
package enum CSIDaemon {
    package static func services(_ context: DaemonContext<CSIConfiguration>) throws -> [any Service]
    {
        let (configuration, log) = (context.configuration, context.log)
        let servers = try MountSource.servers(configuration.servers)
        var calls: [any RegistrableRPCService] = [IdentityService(name: configuration.driverName)]
        var services: [any Service] = []
        func mounter(_ name: String, outlivesPlugin: Bool) throws -> Mounter {
            let mounter = try Mounter(
                host: SystemMounts(outlivesPlugin: outlivesPlugin),
                directory: "\(configuration.stateDirectory)/\(name)", log: log)
            services.append(Maintenance(mounter: mounter))
            return mounter
        }
        if configuration.runs("controller") {
            let provisioner = Provisioner(
                api: configuration.api, mounter: try mounter("controller", outlivesPlugin: false),
                owner: ClaimOwner(
                    name: configuration.driverName, prefix: configuration.volumePrefix),
                servers: servers)
            calls.append(ControllerService(provisioner: provisioner, log: log))
            services.append(PoolMaintenance(provisioner: provisioner))
        }
        if configuration.runs("node") {
            guard getpid() != 1 else {
                throw ClaimError(
                    .refused,
                    "the CSI node service requires hostPID: true in its pod spec; "
                        + "without it, volume mounts are disconnected when the container exits"
                )
            }
            let id = configuration.nodeId
            calls.append(
                NodeService(
                    id: id.isEmpty ? ProcessInfo.processInfo.hostName : id,
                    mounter: try mounter("node", outlivesPlugin: true), servers: servers, log: log))
        }
        let server = LocalServer(
            listening: try context.listener(
                "csi", or: .unix(path: configuration.socketPath, mode: 0o600)),
            callers: CallerTable(names: [:], self: geteuid()),
            services: calls, log: log)
        return services + [server]
    }

    private struct Maintenance: Service {
        let mounter: Mounter

        func run() async throws { await cancelWhenGracefulShutdown { await mounter.maintain() } }
    }
}
