public import GlusterModel

/// The program of a ``ManagedDaemon`` that is not `glusterfs`.
///
/// Its arguments must include `-c` with ``DaemonStart/file``, and the node's ID. After a restart,
/// gd2-brickd uses them to recognize the process, which is named `python3`.
public struct DaemonProgram: Hashable, Sendable {
    public var executable: String
    public var arguments: [String]

    public init(_ executable: String, _ arguments: [String]) {
        self.executable = executable
        self.arguments = arguments
    }
}

/// The node-specific context for starting a ``DaemonProgram``.
public struct DaemonStart: Hashable, Sendable {
    /// A path that is unique to this daemon. The program may write to it.
    public var file: String
    /// The number of start attempts since the daemon became required, starting at 1.
    public var attempt: Int
    public var directories: NodeDirectories
    /// ``Peer/glusterdID`` of the node.
    public var glusterdID: PeerID?

    public init(file: String, attempt: Int, directories: NodeDirectories) {
        self.file = file
        self.attempt = attempt
        self.directories = directories
    }
}

/// Where gd2-brickd and GlusterFS keep files on a node.
public struct NodeDirectories: Hashable, Sendable {
    /// gd2-brickd's state directory. Only root can read it.
    public var state: String
    public var logs: String
    public var run: String
    /// glusterd's working directory, where some xlators expect files.
    public var gluster: String
    /// The directory of GlusterFS's helper programs, such as gsyncd.
    public var programs: String
    /// The `glusterfs` program, and the socket from which it gets volfiles.
    public var client = "/usr/sbin/glusterfs"
    public var volfileSocket = "/run/glusterd.socket"

    /// gd2's per-volume files, laid out like glusterd's `vols` directory, which links to them.
    public var volumeFiles: String { gluster + "/gd2" }

    public init(state: String, logs: String, run: String, gluster: String, programs: String) {
        self.programs = programs
        self.state = state
        self.logs = logs
        self.run = run
        self.gluster = gluster
    }
}
