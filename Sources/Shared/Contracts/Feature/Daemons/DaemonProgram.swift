public import GlusterModel

/// A program other than `glusterfs` that a ``ManagedDaemon`` is.
///
/// Its words have to hold `-c` with ``DaemonStart/file`` and the node's id: after a restart of
/// gd2-brickd it is recognised by them, as a process named `python3`.
public struct DaemonProgram: Hashable, Sendable {
    public var executable: String
    public var arguments: [String]

    public init(_ executable: String, _ arguments: [String]) {
        self.executable = executable
        self.arguments = arguments
    }
}

/// What a ``DaemonProgram`` finds on its node.
public struct DaemonStart: Hashable, Sendable {
    /// Nothing else has that path. The program may write it.
    public var file: String
    /// From 1 on, since it was wanted.
    public var attempt: Int
    public var folders: NodeFolders
    /// ``Peer/glusterdID`` of the node.
    public var glusterdID: PeerID?

    public init(file: String, attempt: Int, folders: NodeFolders) {
        self.file = file
        self.attempt = attempt
        self.folders = folders
    }
}

/// Where gd2-brickd and GlusterFS keep files on a node.
public struct NodeFolders: Hashable, Sendable {
    /// Of gd2-brickd; root alone reads it.
    public var state: String
    public var logs: String
    public var run: String
    /// glusterd's, where some xlators look for files.
    public var gluster: String
    /// GlusterFS's, of programs that people do not call: gsyncd.
    public var programs: String

    /// What gd2 keeps for each volume in the manner of glusterd's `vols`, which has links to it.
    public var volumeFiles: String { gluster + "/gd2" }

    public init(state: String, logs: String, run: String, gluster: String, programs: String) {
        self.programs = programs
        self.state = state
        self.logs = logs
        self.run = run
        self.gluster = gluster
    }
}
