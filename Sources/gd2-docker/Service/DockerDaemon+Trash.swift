package import Claims
package import Daemon
import ServiceLifecycle

extension DockerDaemon {
    struct PoolMaintenance: Service {
        let provisioner: Provisioner

        func run() async throws {
            await cancelWhenGracefulShutdown { await provisioner.maintainPools() }
        }
    }

    /// Returns the exit status.
    package static func run(_ command: TrashCommand, _ context: DaemonContext<DockerConfiguration>)
        async throws -> Int32
    {
        let configuration = context.configuration
        return try await command.main(
            api: configuration.api,
            owner: ClaimOwner(name: "gd2-docker", prefix: configuration.volumePrefix),
            servers: configuration.servers, directory: configuration.mountDirectory + "/trash",
            log: context.log)
    }
}
