import ArgumentParser
import BrickService

extension GD2Brickd {
    /// The daemon runs this as a separate process, because it needs a mount.
    struct AnnounceBrick: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "announce-brick",
            abstract: "Mark a new, empty brick so that it is healed from the other replicas.",
            discussion: """
                The daemon runs this command automatically before it starts a replacement brick.
                Example: gd2-brickd announce-brick --volfile-id=gv0 --client=gv0-client-2 \
                --host=h3 --brick=/disk2/b --source=gv0-client-0 --directory=/run/gluster/new \
                --log-file=/var/log/glusterfs/gv0-replace-brick-mount.log
                """)

        @Option(help: "The volfile ID that clients use for the volume.") var volfileId: String
        @Option(help: "The empty brick's name in the volfile, such as gv0-client-2.")
        var client: String
        @Option(help: "The host of the empty brick, as written in the volfile.") var host: String
        @Option(help: "The empty brick's path.") var brick: String
        @Option(help: "A brick to heal from, as named in the volfile. Can be repeated.")
        var source: [String] = []
        @Option(
            name: [.long, .customLong("folder")],
            help: "Where to mount the volume temporarily. Only this process sees the mount.")
        var directory: String
        @Option(help: "The name of the brick's replicate xlator. Only needed with a thin arbiter.")
        var arbitratedSet: String?
        @Option(help: "The client's log file.") var logFile: String
        @Option(help: "The path of the client executable.") var glusterfs = "/usr/sbin/glusterfs"
        @Option(help: "gd2-pmap's root-only socket.") var socket = "/run/glusterd.socket"

        func run() throws {
            var spec = BrickAnnouncement.Spec(
                volfileID: volfileId, client: client, host: host, brick: brick, sources: source,
                directory: directory, logFile: logFile, glusterfs: glusterfs, socket: socket)
            spec.arbitratedSet = arbitratedSet
            guard BrickAnnouncement.run(spec) else { throw ExitCode.failure }
        }
    }
}
