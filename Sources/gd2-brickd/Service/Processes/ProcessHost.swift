import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes

/// The supervisor's interface to this node's processes, ports and brick directories. Tests use a
/// fake implementation.
protocol ProcessHost: Sendable {
    /// Monotonic time since an arbitrary point.
    var now: Duration { get }
    func sleep(for duration: Duration) async throws
    /// This node's running bricks and daemons, keyed by socket.
    func running() -> [String: FoundProcess]
    /// Returns a handle that is safe against PID reuse, or nil if the process has exited.
    func attach(to pid: Int32) -> (any AttachedProcess)?
    /// Terminates an unsupervised process.
    func terminate(_ pid: Int32)
    /// How long a process has run.
    func age(of pid: Int32) -> Duration
    /// How often the process's threads have waited, keyed by thread name.
    func waits(of pid: Int32) -> [String: [Int]]
    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32
    /// Whether something listens on `port`.
    func isListening(on port: Int) -> Bool
    /// Whether `brick` responds on `port` and accepts clients.
    func serves(_ brick: BrickPath, on port: Int) async -> Bool
    /// Whether a brick that requires TLS accepts clients on `port`.
    func servesTLS(on port: Int) async -> Bool
    /// Prepares the brick's second listener for clients. Returns false if it is not ready yet.
    func signIn(to brick: BrickPath, of volume: Volume, on port: Int) async -> Bool
    /// The client volfile that gd2-pmap serves now, or nil if it serves none.
    func volfile(of volume: Volume) async -> String?
    /// Reserves a port for a brick. `taken` holds the ports of running processes.
    func reservePort(but taken: Set<Int>, key: String?) throws(ProcessError) -> any ReservedPort
    /// Whether the socket file exists. It may have outlived its process.
    func hasSocket(_ path: String) -> Bool
    func removeSocket(_ path: String)
    /// Adopts a brick that glusterd started. From then on, `socket` identifies it.
    func takeOver(_ brick: GlusterdBrick, socket: String) async throws(GD2Error)
    func place(of brick: Brick) -> any BrickPlace
    var multiplexer: any Multiplexer { get }
    /// Nil if the processes have no PID files.
    var pidLinks: PIDLinks? { get }
    /// Records on the other bricks of the set that the new `brick` is empty.
    func announce(
        _ brick: Brick, of volume: Volume, host: String, number: Int
    ) async throws(GD2Error)
}

extension ProcessHost {
    var pidLinks: PIDLinks? { nil }
    func volfile(of volume: Volume) async -> String? { nil }

    /// Tries plaintext in either case, because a brick applies `server.ssl` only when it starts.
    func isReady(_ brick: BrickPath, on port: Int, isEncrypted: Bool) async -> Bool {
        if isEncrypted, await servesTLS(on: port) { return true }
        return await serves(brick, on: port)
    }
}

/// A process that was found already running.
struct FoundProcess: Hashable, Sendable {
    var pid: Int32
    /// 0 for a daemon.
    var port: Int
    /// The TLS port, or 0 if there is none.
    var tlsPort = 0
    /// Whether the process was taken over from glusterd. If so, its volume may be missing from the
    /// store because the import is still in progress.
    var isGlusterds = false
    /// Nil unless the brick is in a shared process.
    var share: FoundShare?
}

protocol AttachedProcess: Sendable {
    var pid: Int32 { get }
    func send(_ signal: ProcessSignal)
    /// Returns a description of the exit status, or nil if the task was cancelled.
    func waitForExit() async -> String?
}

enum ProcessSignal: Hashable, Sendable { case reload, dump, terminate, kill }

/// A port that stays reserved while this value is alive.
protocol ReservedPort: Sendable {
    var port: Int { get }
}

/// The operations on a brick's directory that are needed to start its process.
protocol BrickPlace: Sendable {
    /// Equal for bricks on one file system.
    var device: String { get }
    /// Returns why a brick of `volume` cannot run in this directory, or nil if it can.
    func problem(_ volume: VolumeID) -> String?
    func isEmptyReplacement(of volume: VolumeID) -> Bool
    func isMarked(_ volume: VolumeID) -> Bool
    /// Called just before the brick starts. After this, an undo no longer removes its volume ID.
    func settle()
    /// The changelog that the brick's previous process has left, if any.
    var openChangelog: OpenChangelog? { get }
    /// Nil if the brick's index lists none.
    var interruptedWrites: InterruptedWrites? { get }
    /// Records the brick ID, so that the brick is recognised after a move.
    func note(_ brick: BrickID)
    /// Whether the brick's label proves that `volume` comes from an outdated store.
    func isAhead(of volume: Volume, in epoch: Epoch, revision: Int64?) -> Bool
}

extension BrickDirectory: BrickPlace {}
extension PortReservation: ReservedPort {}
extension ProcessHandle: AttachedProcess {
    func send(_ signal: ProcessSignal) {
        switch signal {
        // The process fetches its volfile again (glusterfsd.c, glusterfs_sigwaiter).
        case .reload: self.signal(SIGHUP)
        case .dump: self.signal(SIGUSR1)
        case .terminate: self.signal(SIGTERM)
        case .kill: self.signal(SIGKILL)
        }
    }
}

/// The production implementation of ``ProcessHost``.
struct MachineHost: ProcessHost {
    let command: ProcessCommand
    let launcher: any ProcessLauncher
    let announcer: BrickAnnouncer
    let pidLinks: PIDLinks?
    private let began = ContinuousClock.now

    init(command: ProcessCommand, launcher: any ProcessLauncher, announcer: BrickAnnouncer) {
        self.command = command
        self.launcher = launcher
        self.announcer = announcer
        pidLinks = PIDLinks(directory: command.configuration.runDirectory)
    }

    var multiplexer: any Multiplexer {
        GlusterMultiplexer(
            pmap: PmapCall(socket: command.configuration.localSocket), launcher: launcher)
    }
    func volfile(of volume: Volume) async -> String? {
        let pmap = PmapCall(socket: command.configuration.localSocket)
        return await pmap.volfile("\(volume.head.volfileName)")
    }
    var now: Duration { ContinuousClock.now - began }
    func sleep(for duration: Duration) async throws { try await Task.sleep(for: duration) }
    func running() -> [String: FoundProcess] { command.running() }
    func attach(to pid: Int32) -> (any AttachedProcess)? { ProcessHandle(pid: pid) }
    func terminate(_ pid: Int32) { ProcessHandle.signalOnce(SIGTERM, pid: pid) }
    func age(of pid: Int32) -> Duration { ProcessTable.age(of: pid) ?? .zero }
    func waits(of pid: Int32) -> [String: [Int]] { ProcessTable.waits(of: pid) }
    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32 {
        try await launcher.launch(spec)
    }
    func isListening(on port: Int) -> Bool { PortReservation.isListening(on: port) }
    func serves(_ brick: BrickPath, on port: Int) async -> Bool {
        await BrickProbe.serves(brick, port: port)
    }
    func servesTLS(on port: Int) async -> Bool { await BrickProbe.servesTLS(port: port) }
    func signIn(to brick: BrickPath, of volume: Volume, on port: Int) async -> Bool {
        await FirstSignIn(localSocket: command.configuration.localSocket)
            .run(brick, of: volume, port: port)
    }
    func reservePort(but taken: Set<Int>, key: String?) throws(ProcessError) -> any ReservedPort {
        try PortReservation(in: command.configuration.ports, but: taken, key: key)
    }
    func hasSocket(_ path: String) -> Bool {
        FileStatus(path, followsLinks: false) != nil
    }
    func removeSocket(_ path: String) { unlink(path) }
    func takeOver(_ brick: GlusterdBrick, socket: String) async throws(GD2Error) {
        let process = KeptProcess(
            pid: brick.pid, description: "Brick \(brick.path), started by glusterd",
            directories: ["\(brick.path)"])
        do { try await launcher.keep(process) } catch {
            throw GD2Error(
                .unavailable, "brick \(brick.path) cannot be taken over from glusterd: \(error)")
        }
        // Create the link last, because it indicates that the takeover is complete.
        unlink(socket)
        guard symlink(brick.socket, socket) == 0 else {
            throw GD2Error(
                .unavailable, "\(socket): \(ProcessError.failed(call: "symlink", errno: errno))")
        }
    }
    func place(of brick: Brick) -> any BrickPlace { BrickDirectory(path: brick.path) }
    func announce(
        _ brick: Brick, of volume: Volume, host: String, number: Int
    ) async throws(GD2Error) {
        try await announcer.announce(brick, of: volume, host: host, number: number)
    }
}
