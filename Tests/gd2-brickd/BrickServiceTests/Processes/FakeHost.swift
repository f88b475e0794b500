import Feature
import GD2Error
import GlusterModel
import Processes
import Synchronization
import TestTiming

@testable import BrickService

/// A node without real processes. A launched process runs until the test or a signal stops it, and
/// the test controls the clock.
final class FakeHost: ProcessHost {
    struct Launch: Hashable {
        var pid: Int32
        var spec: ProcessSpec
    }

    private struct State {
        var processes: [Int32: FakeProcess] = [:]
        var found: [String: FoundProcess] = [:]
        var launches: [Launch] = []
        var pidNext: Int32 = 100
        /// The brick that listens on each port. Nil means whichever brick was assigned the port.
        var serving: [Int: BrickPath?] = [:]
        var refusal: String?
        var unmarked: Set<BrickPath> = []
        var resetting: Set<BrickPath> = []
        var unannounced: Set<BrickPath> = []
    }

    private let state = Mutex(State())
    private let clock = ManualClock()
    let shared = FakeMultiplexer()
    var multiplexer: any Multiplexer { shared }

    var launches: [Launch] { state.withLock { $0.launches } }

    func running(_ word: String) -> [Launch] {
        state.withLock { state in
            state.launches.filter { launch in
                state.processes[launch.pid] != nil && launch.spec.unit.contains(word)
            }
        }
    }

    func setServing(_ port: Int, _ brick: BrickPath? = nil) {
        state.withLock { _ = $0.serving.updateValue(brick, forKey: port) }
    }
    func refuseLaunches(_ why: String?) { state.withLock { $0.refusal = why } }
    func removeMark(of path: BrickPath) { state.withLock { _ = $0.unmarked.insert(path) } }

    /// The reset finishes just after the next check of the directory has failed.
    func beginReset(of path: BrickPath) { state.withLock { _ = $0.resetting.insert(path) } }
    func isUnannounced(_ path: BrickPath) -> Bool {
        state.withLock { $0.unannounced.contains(path) }
    }
    func problem(of path: BrickPath) -> String? {
        state.withLock { state in
            guard state.resetting.remove(path) != nil else {
                return state.unmarked.contains(path) ? "it is no brick" : nil
            }
            state.unannounced.insert(path)
            return "it is being reset"
        }
    }

    /// A process that an earlier gd2-brickd started.
    func addRunning(_ socket: String, port: Int, isGlusterds: Bool = false) -> Int32 {
        state.withLock { state in
            state.pidNext += 1
            let pid = state.pidNext
            state.found[socket] = FoundProcess(pid: pid, port: port, isGlusterds: isGlusterds)
            state.processes[pid] = FakeProcess(pid: pid) { self.end($0, "it was ended") }
            return pid
        }
    }

    /// A shared process that an earlier gd2-brickd started.
    func addShared(_ bricks: [BrickPath], at place: SharedProcessID, _ command: ProcessCommand)
        throws
        -> Int32
    {
        let pid = addRunning(place.socket, port: place.port)
        try shared.list(bricks, in: place)
        state.withLock { state in
            state.found[place.socket] = nil
            for path in bricks {
                state.found[command.socket(key: "brick \(path)")] = FoundProcess(
                    pid: pid, port: place.port, share: FoundShare(place: place, brick: path))
            }
        }
        return pid
    }

    func isRunning(_ pid: Int32) -> Bool { state.withLock { $0.processes[pid] != nil } }

    func end(_ pid: Int32, _ how: String = "it exited with status 1") {
        let process = state.withLock { state in
            state.found = state.found.filter { $0.value.pid != pid }
            return state.processes.removeValue(forKey: pid)
        }
        process?.exit(how)
    }

    func advance(by duration: Duration) { clock.advance(by: duration) }

    // MARK: ProcessHost

    var now: Duration { clock.now }

    func sleep(for duration: Duration) async throws { try await clock.sleep(for: duration) }

    func running() -> [String: FoundProcess] { state.withLock { $0.found } }
    func attach(to pid: Int32) -> (any AttachedProcess)? { state.withLock { $0.processes[pid] } }
    func terminate(_ pid: Int32) { end(pid, "it was ended by signal 15") }
    func waits(of pid: Int32) -> [String: [Int]] { [:] }
    func age(of pid: Int32) -> Duration { .seconds(60) }

    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32 {
        let result = state.withLock { state -> Result<Int32, ProcessError> in
            if let refusal = state.refusal { return .failure(.systemd(refusal)) }
            state.pidNext += 1
            let pid = state.pidNext
            state.launches.append(Launch(pid: pid, spec: spec))
            state.processes[pid] = FakeProcess(pid: pid) { self.end($0, "it was ended") }
            return .success(pid)
        }
        return try result.get()
    }

    func isListening(on port: Int) -> Bool { state.withLock { $0.serving[port] != nil } }
    func signIn(to brick: BrickPath, of volume: Volume, on port: Int) async -> Bool {
        await serves(brick, on: port)
    }
    func servesTLS(on port: Int) async -> Bool { false }
    func serves(_ brick: BrickPath, on port: Int) async -> Bool {
        guard let listening = state.withLock({ $0.serving[port] }) else { return false }
        return listening == nil || listening == brick
    }
    /// Returns the first free port, so that a bug in the caller assigns the same port twice.
    func reservePort(but taken: Set<Int>, key: String?) throws(ProcessError) -> any ReservedPort {
        FakePort(port: (49_152...60_999).first { !taken.contains($0) } ?? 0)
    }
    func hasSocket(_ path: String) -> Bool { state.withLock { $0.found[path] != nil } }
    func removeSocket(_ path: String) {}
    func takeOver(_ brick: GlusterdBrick, socket: String) async throws(GD2Error) {}
    func place(of brick: Brick) -> any BrickPlace {
        FakePlace(
            host: self, path: brick.path,
            isMarked: !state.withLock { $0.unmarked.contains(brick.path) })
    }
    func announce(
        _ brick: Brick, of volume: Volume, host: String, number: Int
    ) async throws(GD2Error) { state.withLock { _ = $0.unannounced.remove(brick.path) } }
}

struct FakePort: ReservedPort { let port: Int }

struct FakePlace: BrickPlace {
    let host: FakeHost
    let path: BrickPath
    let isMarked: Bool
    let device = "8:1"
    func problem(_ volume: VolumeID) -> String? { host.problem(of: path) }
    func isEmptyReplacement(of volume: VolumeID) -> Bool { host.isUnannounced(path) }
    func isMarked(_ volume: VolumeID) -> Bool { isMarked }
    func settle() {}
    var openChangelog: OpenChangelog? { nil }
    var interruptedWrites: InterruptedWrites? { nil }
    func isAhead(of volume: Volume, in epoch: Epoch, revision: Int64?) -> Bool { false }
    func note(_ brick: BrickID) {}
}

final class FakeProcess: AttachedProcess {
    let pid: Int32
    private let ends: AsyncStream<String>
    private let continuation: AsyncStream<String>.Continuation
    private let signalled: @Sendable (Int32) -> Void

    init(pid: Int32, signalled: @escaping @Sendable (Int32) -> Void) {
        self.pid = pid
        self.signalled = signalled
        (ends, continuation) = AsyncStream.makeStream(of: String.self)
    }

    func exit(_ how: String) {
        continuation.yield(how)
        continuation.finish()
    }

    func send(_ signal: ProcessSignal) {
        if signal == .terminate || signal == .kill { signalled(pid) }
    }

    func waitForExit() async -> String? {
        for await end in ends { return end }
        return nil
    }
}
