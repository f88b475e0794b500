import Formats
public import GD2Error
public import GlusterModel

/// What a feature may do on the node it runs on.
public protocol NodeTools: Sendable {
    var peer: PeerID { get }
    var folders: NodeFolders { get }
    /// As this node's newest view of the store has it.
    func volume(_ id: VolumeID) async -> Volume?
    /// The volumes with a brick on this node. Empty while glusterd manages the node.
    func managedVolumes() async -> [Volume]
    /// By the name in volfile ids.
    func volume(ofVolfiles name: String) async -> Volume?
    /// Calls a GlusterFS process of this node on its own socket. `operation` is a procedure of
    /// `gd_brick_procnum` (GlusterFS rpc/rpc-lib/src/protocol-common.h). `input` and the answer are
    /// GlusterFS dictionaries with text values. Throws `unavailable` when it does not run or
    /// answer.
    func callDaemon(
        _ kind: String, of volume: Volume, operation: UInt32, name: String, input: [String: String]
    ) async throws(GD2Error) -> [String: String]
    /// Calls the process of a brick of this node in the same way, by the name of the brick.
    func callBrick(
        _ brick: Brick, of volume: Volume, operation: UInt32, input: [String: String]
    ) async throws(GD2Error) -> [String: String]
    /// Runs a program of GlusterFS that connects to the bricks of other nodes, which gd2-brickd may
    /// not: it has a unit of its own. Nil: it has not ended in time, and goes on.
    func runClient(
        _ program: String, _ arguments: [String], of volume: Volume
    ) async throws(GD2Error) -> ClientRun?
    /// Runs a program to its end that does what gd2-brickd may not: change disks or mounts, or
    /// reach other hosts. At the deadline, kills the program and throws `timedOut`.
    func runOutside(
        _ program: String, _ arguments: [String], within deadline: Duration
    ) async throws(GD2Error) -> ClientRun
    /// What each brick on a device of this node takes of it.
    func promises(on device: String) async -> [BrickID: UInt64]
    /// The paths of all bricks of this node.
    func brickPaths() async -> [BrickPath]
    /// Calls a program of a GlusterFS process of this node on a socket in GlusterFS's run folder,
    /// once for each of `bodies`. Returns the responses in order; a rejected call has an empty
    /// response. Throws `unavailable` if the process is not running or rejects all calls.
    func callSocket(
        _ name: String, _ procedure: GlusterProcedure, _ bodies: [[UInt8]]
    ) async throws(GD2Error) -> [[UInt8]]
    /// Carries out the ``MountedWork`` of that name with `argument`, as JSON; better called by
    /// ``run(_:_:on:)`` and ``start(_:_:on:)``. Nil: it goes on.
    func runMounted(
        _ work: String, _ argument: [UInt8], on mount: ClientMount, waits: Bool
    ) async throws(GD2Error) -> [UInt8]?
    /// What the feature keeps of the volume (``VolumeCore/storedRecords(_:of:)``).
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    /// Lets a brick that glusterd started outlive it, and be this node's when its volume is gd2's;
    /// twice is as good as once.
    func takeOver(_ brick: GlusterdBrick) async throws(GD2Error)
    /// The host of a peer's bricks in volfiles.
    func host(of peer: PeerID) async -> String?
    /// The indexes of the volume's bricks that run here; costs less than ``processes(of:)``.
    func onlineBricks(of volume: Volume) async -> Set<Int>
    /// The bricks and daemons of the volume that run here, as far as they are GlusterFS processes.
    func processes(of volume: Volume) async -> [NodeProcess]
    /// Makes a process read its volfile again.
    func reload(_ process: NodeProcess, of volume: Volume) async
    /// Makes a process write its state into a file.
    func dump(_ process: NodeProcess, of volume: Volume) async
    /// Asks a client to do the same. False: none at that address has its volfile from this node.
    func dumpClient(of volume: Volume, at address: String, pid: Int) async throws(GD2Error) -> Bool
    /// Whether the volume's daemon of that kind runs as it should.
    func isOnline(_ kind: String, of volume: Volume) async -> Bool
    func restartDaemon(_ kind: String, of volume: Volume) async
    /// Keeps that the daemon has done the volume's task, so that it is not started for it again,
    /// and what it said at its end.
    func finishTask(
        _ kind: String, of volume: Volume, answer: [String: String]
    ) async throws(GD2Error)
    /// What the daemon said at the end of the volume's present task; nil: it has not ended.
    func finishedTask(_ kind: String, of volume: Volume) async -> [String: String]?
}

extension NodeTools {
    public func knownVolume(_ id: VolumeID) async throws(GD2Error) -> Volume {
        guard let volume = await volume(id) else {
            throw GD2Error(.unavailable, "this node does not know the volume yet: try again")
        }
        return volume
    }

    /// Runs a program with the default deadline.
    public func runOutside(_ program: String, _ arguments: [String]) async throws(GD2Error)
        -> ClientRun
    {
        try await runOutside(program, arguments, within: ClientRun.defaultDeadline)
    }

    /// As ``runChecked(_:_:within:)``, but returns only the standard output.
    @discardableResult
    public func output(of program: String, _ arguments: [String]) async throws(GD2Error) -> String {
        try await runChecked(program, arguments).output
    }

    /// As ``runOutside(_:_:within:)``, but throws if the program fails.
    public func runChecked(
        _ program: String, _ arguments: [String],
        within deadline: Duration = ClientRun.defaultDeadline
    ) async throws(GD2Error) -> ClientRun {
        let run = try await runOutside(program, arguments, within: deadline)
        guard run.status == 0 else {
            let said = run.transcript.nonEmptyLines.map { $0.drop { $0 == " " } }
                .filter { !$0.hasPrefix("WARNING") }.joined(separator: "; ")
            throw GD2Error(
                .unavailable,
                "\(program) ended with status \(run.status)\(said.isEmpty ? "" : ": ")\(said)")
        }
        return run
    }
}

/// A brick's process that glusterd has started.
public struct GlusterdBrick: Hashable, Sendable {
    public var path: BrickPath
    public var pid: Int32
    /// Where it takes glusterd's calls.
    public var socket: String

    public init(path: BrickPath, pid: Int32, socket: String) {
        self.path = path
        self.pid = pid
        self.socket = socket
    }
}

/// A procedure of SunRPC (GlusterFS rpc/rpc-lib/src/protocol-common.h).
public struct GlusterProcedure: Hashable, Sendable {
    public var program: UInt32
    public var version: UInt32
    public var number: UInt32

    public init(program: UInt32, version: UInt32, number: UInt32) {
        self.program = program
        self.version = version
        self.number = number
    }
}

/// How a program ended.
public struct ClientRun: Hashable, Sendable {
    /// Long enough to format or mount a large, slow disk.
    public static let defaultDeadline = Duration.seconds(600)

    public var status: Int
    /// Its standard output, without the final newline.
    public var output: String
    /// Its standard error, without the final newline.
    public var errors: String

    public init(status: Int, output: String, errors: String = "") {
        self.status = status
        self.output = output
        self.errors = errors
    }

    /// Both streams, for an error message. Parse only ``output``.
    public var transcript: String {
        [output, errors].filter { !$0.isEmpty }.joined(separator: "\n")
    }
}
