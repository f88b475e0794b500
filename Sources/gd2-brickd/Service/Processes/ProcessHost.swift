import Feature
import GD2Error
import Glibc
import GlusterModel
import HostSystem
import Processes

/// This node as the supervisor sees it: processes, ports and brick directories. Tests have one of
/// their own.
protocol ProcessHost: Sendable {
    /// Time since some fixed moment.
    var now: Duration { get }
    func sleep(for duration: Duration) async throws
    /// Bricks and daemons of this node that run, by their socket.
    func running() -> [String: FoundProcess]
    /// A started process, held so that its number cannot come to mean another; nil: it has ended.
    func attach(to pid: Int32) -> (any AttachedProcess)?
    /// Ends a process that nobody follows.
    func terminate(_ pid: Int32)
    /// How long a process has run.
    func age(of pid: Int32) -> Duration
    /// How often its threads have waited, by their names.
    func waits(of pid: Int32) -> [String: [Int]]
    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32
    /// Whether something listens on `port`.
    func isListening(on port: Int) -> Bool
    /// Whether `brick` answers on `port` and lets clients in.
    func serves(_ brick: BrickPath, on port: Int) async -> Bool
    /// Makes sure that a second listener of the brick may let clients in; false: not yet.
    func signIn(to brick: BrickPath, of volume: Volume, on port: Int) async -> Bool
    /// A port for a brick; `taken` are those of the processes that run.
    func reservePort(but taken: Set<Int>, key: String?) throws(ProcessError) -> any ReservedPort
    /// Whether a process may listen there: the file outlives it.
    func hasSocket(_ path: String) -> Bool
    func removeSocket(_ path: String)
    /// Makes a brick that glusterd started one of this node's own, which `socket` recognises.
    func takeOver(_ brick: GlusterdBrick, socket: String) async throws(GD2Error)
    func place(of brick: Brick) -> any BrickPlace
    var multiplexer: any Multiplexer { get }
    /// Tells the other bricks of a set that `brick`, which is new in it, is empty.
    func announce(
        _ brick: Brick, of volume: Volume, host: String, number: Int
    ) async throws(GD2Error)
}

/// A process that ran before this program looked.
struct FoundProcess: Hashable, Sendable {
    var pid: Int32
    /// 0 for a daemon.
    var port: Int
    /// That for TLS; 0: it has none.
    var tlsPort = 0
    /// Whether it was taken over from glusterd, so that no volume in the store may mean that its
    /// import goes on.
    var isGlusterds = false
    /// Nil: the process is its own.
    var share: FoundShare?
}

protocol AttachedProcess: Sendable {
    var pid: Int32 { get }
    func send(_ signal: ProcessSignal)
    /// How it ended; nil when the task was cancelled.
    func waitForExit() async -> String?
}

enum ProcessSignal: Hashable, Sendable { case reload, dump, terminate, kill }

/// A port that nobody else gets while this is held.
protocol ReservedPort: Sendable {
    var port: Int { get }
}

/// A brick's directory, as far as starting its process goes.
protocol BrickPlace: Sendable {
    /// Equal for bricks on one file system.
    var device: String { get }
    /// Why no brick of `volume` can run there; nil: one can.
    func problem(_ volume: VolumeID) -> String?
    func isEmptyReplacement(of volume: VolumeID) -> Bool
    func isMarked(_ volume: VolumeID) -> Bool
    /// A brick is about to run there, so no undo takes its mark any more.
    func settle()
    /// So that it is recognised after a move.
    func note(_ brick: BrickID)
}

extension BrickDirectory: BrickPlace {}
extension PortReservation: ReservedPort {}
extension ProcessHandle: AttachedProcess {
    func send(_ signal: ProcessSignal) {
        switch signal {
        // glusterfsd.c, glusterfs_sigwaiter: fetches its volfile again.
        case .reload: self.signal(SIGHUP)
        case .dump: self.signal(SIGUSR1)
        case .terminate: self.signal(SIGTERM)
        case .kill: self.signal(SIGKILL)
        }
    }
}

/// The real one.
struct MachineHost: ProcessHost {
    let command: ProcessCommand
    let launcher: any ProcessLauncher
    let announcer: BrickAnnouncer
    private let began = ContinuousClock.now

    init(command: ProcessCommand, launcher: any ProcessLauncher, announcer: BrickAnnouncer) {
        self.command = command
        self.launcher = launcher
        self.announcer = announcer
    }

    var multiplexer: any Multiplexer {
        GlusterMultiplexer(
            pmap: PmapCall(socket: command.configuration.localSocket), launcher: launcher)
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
            throw GD2Error(.unavailable, "brick \(brick.path) cannot be taken over: \(error)")
        }
        // Last, since the link says that all is done.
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
