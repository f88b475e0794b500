public import Daemon
import Feature
import HostSystem

/// The settings of gd2-brickd.
public struct BrickConfiguration: DaemonConfiguration {
    public var stateDirectory = "/var/lib/gd2/brickd"
    public var storeSocket = "/run/gd2/store.sock"
    public var brickdSocket = "/run/gd2/brickd.sock"
    public var localSocket = "/run/glusterd.socket"
    public var restTasksSocket = "/run/gd2/rest/tasks.sock"
    public var firewallHook = ""
    public var runDirectory = "/run/gluster"
    public var logDirectory = "/var/log/glusterfs"
    public var glusterDirectory = "/var/lib/glusterd"
    public var glusterfsd = "/usr/sbin/glusterfsd"
    public var glusterfs = "/usr/sbin/glusterfs"
    public var processManager = "auto"
    public var portRange = "49152-60999"
    public var startsAtOnce = 16
    public var restartBricks = true
    public var callers: [String: String] = [:]

    public static let meanings = [
        "state-directory":
            "Directory for gd2-brickd's state, such as its cache of the cluster's configuration "
            + "and the progress of jobs and geo-replication.",
        "store-socket": "gd2-store's socket.",
        "brickd-socket": "The socket on which gd2-brickd listens for gd2-rest and gd2-pmap.",
        "local-socket": "gd2-pmap's root-only socket, from which bricks fetch their volfiles.",
        "rest-tasks-socket":
            "gd2-rest's socket for listing and running background tasks (glustercli task). Must "
            + "match tasks-socket in gd2-rest.toml.",
        "run-directory": "Directory for the sockets and PID files of bricks and self-heal daemons.",
        "log-directory": "Directory for GlusterFS logs. Brick logs are in its bricks subdirectory.",
        "gluster-directory":
            "Path of glusterd's working directory. Some xlators keep files there even without "
            + "glusterd, so gd2-brickd creates the directory at startup.",
        "glusterfsd": "Path of the brick executable.",
        "glusterfs": "Path of the executable for self-heal daemons.",
        "process-manager":
            "How to run bricks and self-heal daemons: systemd (as transient units), detached "
            + "(as background processes, without systemd), or auto (systemd if it is running).",
        "firewall-hook":
            "Program that updates the firewall when the list of required ports changes. It "
            + "receives one argument per port, listing the port and the allowed source "
            + "networks, such as 24007/tcp=10.0.1.0/24,10.0.2.0/24. Leave empty to disable.",
        "port-range":
            "Port range for bricks, in the form LOW-HIGH, with ports from 1 to 65535. "
            + "GlusterFS's firewalld service opens only the default range. Running bricks "
            + "keep their ports until they restart.",
        "starts-at-once":
            "Maximum number of bricks and other GlusterFS processes to start in parallel, from 1 "
            + "to 1000. The rest are queued.",
        "restart-bricks":
            "Whether to restart a brick that exits unexpectedly. If false, the brick stays down, "
            + "as with glusterd, until you run glustercli volume start NAME --force or restart "
            + "gd2-brickd.",
        "callers":
            "Additional Unix users that may connect to gd2-brickd. Each entry maps a user "
            + "to a gd2 program, such as gd2-rest, and gives the user that program's "
            + "permissions.",
    ]

    public init() {}

    /// glusterd's `base-port` and `max-port` (extras/glusterd.vol.in), which the firewalld service
    /// of GlusterFS opens.
    private static let portsDefault = 49_152...60_999

    /// Looked up once, because the search reads all of /usr/lib.
    private static let programs = GlusterInstallation.find()?.helpers ?? ""

    var directories: NodeDirectories {
        var directories = NodeDirectories(
            state: stateDirectory, logs: logDirectory, run: runDirectory, gluster: glusterDirectory,
            programs: Self.programs)
        (directories.client, directories.volfileSocket) = (glusterfs, localSocket)
        return directories
    }

    /// An empty setting means the default.
    var ports: ClosedRange<Int> { parsedRange ?? Self.portsDefault }

    private var parsedRange: ClosedRange<Int>? {
        let parts = portRange.split(separator: "-").compactMap { Int($0) }
        guard parts.count == 2, parts[0] <= parts[1], parts[0] > 0, parts[1] < 65_536 else {
            return nil
        }
        return parts[0]...parts[1]
    }

    public func problems() -> [String] {
        var problems: [String] = []
        for (key, path) in [
            ("state-directory", stateDirectory), ("store-socket", storeSocket),
            ("brickd-socket", brickdSocket), ("local-socket", localSocket),
            ("run-directory", runDirectory), ("log-directory", logDirectory),
            ("gluster-directory", glusterDirectory), ("glusterfsd", glusterfsd),
            ("glusterfs", glusterfs), ("rest-tasks-socket", restTasksSocket),
        ] where !path.hasPrefix("/") {
            problems.append("\(key) \"\(path)\" is not an absolute path")
        }
        if !["auto", "systemd", "detached"].contains(processManager) {
            problems.append(
                "process-manager \"\(processManager)\" must be auto, systemd or detached")
        }
        if !portRange.isEmpty, parsedRange == nil {
            problems.append(
                "port-range \"\(portRange)\" must be LOW-HIGH, with ports from 1 to 65535")
        }
        if !(1...1_000).contains(startsAtOnce) {
            problems.append("starts-at-once must be between 1 and 1000, got \(startsAtOnce)")
        }
        return problems
    }
}
