import Claims
package import Daemon
import EventLoops
import FoundationEssentials
import GD2Client
import Glibc
import HelperProgram
import Logging
import Processes
package import ServiceLifecycle

/// Wires gd2-docker's services.
package enum DockerDaemon {
    package static func services(_ context: DaemonContext<DockerConfiguration>) throws
        -> [any Service]
    {
        let (configuration, log) = (context.configuration, context.log)
        let socketDirectory = URL(filePath: configuration.socket).deletingLastPathComponent().path
        for directory in [configuration.logDirectory, socketDirectory] {
            try FileManager.default.createDirectory(
                atPath: directory, withIntermediateDirectories: true)
        }
        let driver = try VolumeDriver(
            configuration, api: configuration.api, host: SystemMounts(outlivesPlugin: true),
            hostName: ProcessInfo.processInfo.hostName, machine: HostIdentity.thisMachine(),
            resume: resume, log: log)
        let descriptor = try context.listener(
            "plugin", or: .unix(path: configuration.socket, mode: 0o600))
        return [
            Maintenance(driver: driver), PoolMaintenance(provisioner: driver.provisioner),
            RecordRefresh(driver: driver),
            PluginServer(descriptor: descriptor, plugin: PluginProtocol(driver: driver), log: log),
        ]
    }

    /// Sends `gd2-docker release` to the running plugin.
    package static func release(_ volume: String, from host: String, socket: String) async throws {
        let answer = try await APIClient(endpoint: "unix:" + socket).send(
            "POST", PluginProtocol.releasePath, PluginProtocol.Request(name: volume, host: host))
        if let message = try APIClient.decode([String: String].self, answer.body)["Err"] {
            throw ClaimError(.refused, message)
        }
    }

    /// Neither runtime restarts a container after its mount has failed. A systemd unit does so,
    /// because Podman's containers would otherwise run in the plugin's cgroup.
    @Sendable private static func resume(_ volume: String) async throws {
        guard SystemdLauncher.isAvailable else {
            throw ClaimError(.refused, "systemd is not running")
        }
        let systemctl = HelperProgram(
            path: "/bin/systemctl", environment: [:], time: Limits.systemctlTime, outputBytes: 4_096
        )
        let outcome = try await systemctl.run(
            ["start", "--no-block", "gd2-docker-resume@\(volume).service"], errors: .inherited)
        guard outcome.end == .status(0) else {
            throw ClaimError(.refused, "systemctl failed: \(outcome.end)")
        }
    }

    private struct RecordRefresh: Service {
        let driver: VolumeDriver

        func run() async throws {
            await cancelWhenGracefulShutdown {
                repeat {
                    // During an outage, the records stay as they are.
                    try? await driver.refreshRecords()
                } while (try? await driver.clock.sleep(Limits.refreshPeriod)) != nil
            }
        }
    }

    private struct Maintenance: Service {
        let driver: VolumeDriver

        func run() async throws {
            await cancelWhenGracefulShutdown {
                let clock = driver.clock
                var (hasOldMarks, due) = (true, clock.now() + Limits.returnTime)
                await driver.mounter.maintain(clock: clock) {
                    let clears = hasOldMarks && clock.now() >= due
                    let isDone = await driver.catchUp(clearsOldMarks: clears)
                    if clears { (hasOldMarks, due) = (!isDone, clock.now() + Limits.returnTime) }
                }
            }
        }
    }
}

extension VolumeDriver {
    init(
        _ configuration: DockerConfiguration, api: any VolumeAPI, host: any MountHost,
        hostName: String, machine: String,
        resume: @escaping @Sendable (String) async throws -> Void,
        clock: ServiceClock = .system, log: Logger
    ) throws {
        let (state, runtime) = (configuration.stateDirectory, configuration.mountDirectory)
        let mounter = try Mounter(
            host: host, directory: runtime + "/clients",
            logPrefix: configuration.logDirectory + "/gd2-docker-", log: log)
        try FileManager.default.createDirectory(
            atPath: runtime + "/volumes", withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o711])
        let identity = try HostIdentity.load(
            state: state, runtime: runtime, hostName: hostName, machine: machine)
        self.init(
            api: api,
            provisioner: Provisioner(
                api: api, mounter: mounter,
                owner: ClaimOwner(name: "gd2-docker", prefix: configuration.volumePrefix),
                servers: try MountSource.servers(configuration.servers), clock: clock),
            mounter: mounter, known: try Records(in: state + "/volumes"),
            uses: try Records(in: runtime + "/uses"), assumed: try Records(in: state + "/assumed"),
            marks: UseMarks(
                prefix: host.attributePrefix, host: identity.current, former: identity.former),
            configuration: configuration,
            resume: resume, clock: clock, log: log)
    }
}
