import ArgumentParser
import BrickService
import Feature

extension GD2Brickd {
    /// Started by the daemon as a process of its own, since it needs a mount.
    struct OnMount: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "on-mount",
            abstract: "Do a feature's work on a mount that nobody else sees.",
            discussion: """
                The daemon runs this by itself, for instance to set the limits of directories.
                Example: gd2-brickd on-mount quota.set-limits --volfile-id=gv0 --client-pid=-5 \
                --argument-file=/run/gluster/limits --log-file=/var/log/glusterfs/quota-gv0.log
                """)

        @Argument(help: "What to do.") var work: String
        @Option(help: "The volume's name, as clients ask for its volfile.") var volfileId: String
        @Option(help: "What the client says that it is for (GlusterFS's client-pid).")
        var clientPid: Int
        @Option(help: "The file with what the work needs; it is removed.")
        var argumentFile: String
        @Option(help: "The client's log.") var logFile: String
        @Option(
            parsing: .unconditionalSingleValue,
            help: "Another word for the client; may be repeated.")
        var option: [String] = []
        @Option(help: "The client's program.") var glusterfs = "/usr/sbin/glusterfs"
        @Option(help: "gd2-pmap's socket for root.") var socket = "/run/glusterd.socket"
        @Option(help: "A host to fetch the volfile from, instead of the socket.") var server:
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
