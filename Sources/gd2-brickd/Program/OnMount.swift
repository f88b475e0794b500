import ArgumentParser
import BrickService
import Feature

extension GD2Brickd {
    /// The daemon runs this as a separate process, because it needs a mount.
    struct OnMount: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "on-mount",
            abstract: "Run an internal operation on a private mount of a volume.",
            discussion: """
                The daemon runs this command automatically, for example to set directory quotas.
                Example: gd2-brickd on-mount quota.set-limits --volfile-id=gv0 --client-pid=-5 \
                --argument-file=/run/gluster/limits --log-file=/var/log/glusterfs/quota-gv0.log
                """)

        @Argument(help: "The operation to run.") var work: String
        @Option(help: "The volfile ID that clients use for the volume.") var volfileId: String
        @Option(help: "The GlusterFS client-pid, which identifies the type of client.")
        var clientPid: Int
        @Option(help: "The file that contains the operation's input. It is deleted after use.")
        var argumentFile: String
        @Option(help: "The client's log file.") var logFile: String
        @Option(
            parsing: .unconditionalSingleValue,
            help: "An extra argument for the glusterfs client. Can be repeated.")
        var option: [String] = []
        @Option(help: "The path of the glusterfs executable.") var glusterfs = "/usr/sbin/glusterfs"
        @Option(help: "gd2-pmap's root-only socket.") var socket = "/run/glusterd.socket"
        @Option(help: "Fetch the volfile from this host instead of through --socket.") var server:
            String?

        func run() throws {
            var mount = ClientMount(
                volfileID: volfileId, clientPID: clientPid, logName: "", options: option)
            mount.server = server
            let job = MountedJob(
                work: work, mount: mount, argumentFile: argumentFile, logFile: logFile,
                glusterfs: glusterfs, socket: socket)
            guard job.run() else { throw ExitCode.failure }
        }
    }
}
