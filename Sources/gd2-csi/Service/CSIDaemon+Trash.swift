package import Claims
package import Daemon
import ServiceLifecycle

extension CSIDaemon {
    struct PoolMaintenance: Service {
        let provisioner: Provisioner

        func run() async throws {
            await cancelWhenGracefulShutdown { await provisioner.maintainPools() }
        }
    }

    /// Returns the exit status.
    package static func run(_ command: TrashCommand, _ context: DaemonContext<CSIConfiguration>)
        async throws -> Int32
    {
        let configuration = context.configuration
        return try await command.main(
            api: configuration.api,
            owner: ClaimOwner(name: configuration.driverName, prefix: configuration.volumePrefix),
            servers: configuration.servers, directory: configuration.stateDirectory + "/trash",
            log: context.log)
    }
}
