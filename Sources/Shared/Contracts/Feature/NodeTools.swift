import Formats
public import GD2Error
public import GlusterModel

/// What a feature may do on the node it runs on.
public protocol NodeTools: Sendable {
    var peer: PeerID { get }
    var directories: NodeDirectories { get }
    /// Returns the volume from this node's latest view of the store.
    func volume(_ id: VolumeID) async -> Volume?
    /// The volumes with a brick on this node. Empty while glusterd manages the node.
    func managedVolumes() async -> [Volume]
    /// The started ``managedVolumes()``. Periodic tasks prefer this list, because stopped volumes
    /// do not add to its cost.
    func startedVolumes() async -> [Volume]
    /// Finds a volume by its name in volfile IDs.
    func volume(ofVolfiles name: String) async -> Volume?
    /// Calls a GlusterFS process on this node through its socket. `operation` is a procedure of
    /// `gd_brick_procnum` (GlusterFS rpc/rpc-lib/src/protocol-common.h). `input` and the response
    /// are GlusterFS dictionaries with text values. Throws `unavailable` if the process is not
    /// running or not responding.
    func callDaemon(
        _ kind: String, of volume: Volume, operation: UInt32, name: String, input: [String: String]
    ) async throws(GD2Error) -> [String: String]
    /// Calls a brick process on this node in the same way, using the brick's name.
    func callBrick(
        _ brick: Brick, of volume: Volume, operation: UInt32, input: [String: String]
    ) async throws(GD2Error) -> [String: String]
    /// Runs a GlusterFS program that connects to bricks on other nodes. gd2-brickd may not do that,
    /// so the program gets its own unit. Returns nil on timeout and leaves the program running.
    func runClient(
        _ program: String, _ arguments: [String], of volume: Volume
    ) async throws(GD2Error) -> ClientRun?
    /// Runs a program that does what gd2-brickd may not, such as changing disks or mounts or
    /// connecting to other hosts, and waits for it. At the deadline, kills it and throws
    /// `timedOut`.
    func runOutside(
        _ program: String, _ arguments: [String], within deadline: Duration
    ) async throws(GD2Error) -> ClientRun
    /// As ``runOutside(_:_:within:)``, but without waiting, a deadline or output. The program
    /// outlives gd2-brickd.
    func startOutside(_ program: String, _ arguments: [String], title: String)
        async throws(GD2Error)

    /// The space that is allocated to each brick on one of this node's devices.
    func promises(on device: String) async -> [BrickID: UInt64]
    /// The paths of all bricks of this node.
    func brickPaths() async -> [BrickPath]
    /// Calls an RPC program of a local GlusterFS process through a socket in GlusterFS's run
    /// directory, once for each of `bodies`. Returns the responses in order; a rejected call has an
    /// empty response. Throws `unavailable` if the process is not running or rejects all calls.
    func callSocket(
        _ name: String, _ procedure: GlusterProcedure, _ bodies: [[UInt8]]
    ) async throws(GD2Error) -> [[UInt8]]
    /// Runs the named ``MountedWork`` with a JSON `argument`. Returns nil if it is still running.
    /// Prefer ``run(_:_:on:)`` and ``start(_:_:on:)``.
    func runMounted(
        _ work: String, _ argument: [UInt8], on mount: ClientMount, waits: Bool
    ) async throws(GD2Error) -> [UInt8]?
    /// The feature's records for the volume (``VolumeCore/storedRecords(_:of:)``).
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    /// Reads the feature's cluster-wide settings (``VolumeCore/settings(_:)``) from the store.
    func settings(_ feature: String) async throws(GD2Error) -> [String: String]
    /// Records an event. Throws until all nodes support events.
    func emit(_ event: FeatureEvent) async throws(GD2Error)
    /// Lets a brick process that glusterd started outlive glusterd, so that this node can adopt it
    /// when gd2 manages the volume. Idempotent.
    func takeOver(_ brick: GlusterdBrick) async throws(GD2Error)
    /// The host of a peer's bricks in volfiles.
    func host(of peer: PeerID) async -> String?
    /// The indexes of the volume's bricks that run here. Cheaper than ``processes(of:)``.
    func onlineBricks(of volume: Volume) async -> Set<Int>
    /// The volume's GlusterFS processes on this node, both bricks and daemons.
    func processes(of volume: Volume) async -> [NodeProcess]
    /// Makes a process read its volfile again.
    func reload(_ process: NodeProcess, of volume: Volume) async
    /// Makes a process write a statedump.
    func dump(_ process: NodeProcess, of volume: Volume) async
    /// Requests a statedump from a client. Returns false if no client at that address got its
    /// volfile from this node.
    func dumpClient(of volume: Volume, at address: String, pid: Int) async throws(GD2Error) -> Bool
    /// Whether the volume's daemon of that kind is running normally.
    func isOnline(_ kind: String, of volume: Volume) async -> Bool
    func restartDaemon(_ kind: String, of volume: Volume) async
    /// Records that the daemon has completed the volume's task, along with its final report, so
    /// that it is not started for that task again.
    func finishTask(
        _ kind: String, of volume: Volume, answer: [String: String]
    ) async throws(GD2Error)
    /// The daemon's final report for the volume's current task, or nil if it has not finished.
    func finishedTask(_ kind: String, of volume: Volume) async -> [String: String]?
}

extension NodeTools {
    public func startedVolumes() async -> [Volume] {
        await managedVolumes().filter { $0.head.state == .started }
    }

    public func knownVolume(_ id: VolumeID) async throws(GD2Error) -> Volume {
        guard let volume = await volume(id) else {
            throw GD2Error(
                .unavailable, "this node has not received the volume's configuration yet; try again"
            )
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
            let output = run.transcript.nonEmptyLines.map { $0.drop { $0 == " " } }
                .filter { !$0.hasPrefix("WARNING") }.joined(separator: "; ")
            throw GD2Error(
                .unavailable,
                "\(program) exited with status \(run.status)\(output.isEmpty ? "" : ": ")\(output)")
        }
        return run
    }
}

/// A brick process that glusterd started.
public struct GlusterdBrick: Hashable, Sendable {
    public var path: BrickPath
    public var pid: Int32
    /// The socket on which the process accepts glusterd's calls.
    public var socket: String

    public init(path: BrickPath, pid: Int32, socket: String) {
        self.path = path
        self.pid = pid
        self.socket = socket
    }
}

/// A SunRPC procedure (GlusterFS rpc/rpc-lib/src/protocol-common.h).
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

/// A program's exit status and output.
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
