import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import Synchronization

/// Calls this node's scrubbers, and restarts a scrubber that has skipped a brick.
///
/// A scrubber that connects before a brick has loaded its new volfile starts no scanner thread for
/// that brick, and does not retry (bit-rot.c, `br_brick_connect`). If another brick has connected,
/// the scrubber still accepts requests. It then neither scrubs the skipped brick nor lists its
/// corrupted files (bit-rot-scrub.c, `br_collect_bad_objects_from_children`).
final class Scrubber: Sendable {
    private enum State {
        /// Each online brick has a scanner.
        case connected
        case connecting, disconnected, stopped
    }

    /// The name of the thread that scans one brick.
    static let scanner = "glfs_brfsscan"
    static let poll = Duration.milliseconds(200)
    private static let kind = BitrotDaemon.scrubber.kind
    /// `GLUSTERD_NODE_BITROT`.
    private static let operation: UInt32 = 11
    /// gd2-rest waits 10 s for a response.
    private static let callTime = Duration.seconds(8)
    /// How long a new scrubber may take to connect.
    private static let connectTime = Duration.seconds(3)
    /// How long a scrubber may take to connect to a new brick. It retries every 3 s.
    private static let reconnectTime = Duration.seconds(10)
    /// The minimum time between two restarts, because a restart aborts a running scrub.
    private static let restartPause = Duration.seconds(20)
    /// Gives the background task time to restart the scrubber before `doctor` reports it.
    private static let faultTime = Duration.seconds(60)

    private let threads: StubThreads
    private let clock: ServiceClock
    private let turns = Mutex(Turns<VolumeID>())
    private let restarts = Mutex<[VolumeID: Duration]>([:])

    init(_ threads: StubThreads, clock: ServiceClock = .system) {
        self.threads = threads
        self.clock = clock
    }

    var reconciler: NodeReconciler {
        .forEachVolume(
            "bitrot-scrubbing",
            summary: "Restarts the bitrot scrubber if it is disconnected from a brick.",
            where: { BitrotOption.isOn($0) }, run: { await self.reconcile($0, on: $1) })
    }

    func reconcile(_ volume: Volume, on node: any NodeTools) async {
        switch await state(of: volume, on: node) {
        case .connected: turns.withLock { _ = $0.take(volume.id, isWrong: false) }
        case .disconnected:
            if turns.withLock({ $0.take(volume.id) }) { await restart(volume, on: node) }
        case .connecting, .stopped: break
        }
    }

    func status(of volume: Volume, on node: any NodeTools) async throws(GD2Error) -> ScrubReport {
        let end = clock.now() + Self.callTime
        if BitrotOption.isOn(volume) {
            try await threads.require(for: volume, on: node)
            if await state(of: volume, on: node) != .stopped {
                try await connect(volume, on: node, until: end)
            }
        }
        return ScrubReport(try await send("status", volume, node))
    }

    /// Starts a scrub. Throws unless the scrub will cover all of this node's online bricks.
    func scrub(_ volume: Volume, on node: any NodeTools) async throws(GD2Error) {
        let end = clock.now() + Self.callTime
        // This also waits for the bricks to load their volfiles.
        try await threads.require(for: volume, on: node)
        try await connect(volume, on: node, until: end)
        while true {
            do throws(GD2Error) {
                _ = try await send("ondemand", volume, node)
                return
            } catch {
                // A scrubber rejects the request while it is running, paused or not yet scheduled
                // (bit-rot.c, `notify`).
                guard error.code == .conflict else { throw error }
                if ScrubReport(try await send("status", volume, node)).isRunning {
                    throw GD2Error(.conflict, "a scrub is already running")
                }
                guard await pause(until: end) else { throw error }
            }
        }
    }

    func fault(of volume: Volume, on node: any NodeTools) async -> CorruptionReport.ScrubberFault? {
        let last = restarts.withLock { $0[volume.id] }
        if let last, clock.now() - last < Self.restartPause { return nil }
        switch await state(of: volume, on: node, grace: Self.faultTime) {
        case .connected, .connecting: return nil
        case .disconnected: return .disconnected
        case .stopped: return .stopped
        }
    }

    private func connect(_ volume: Volume, on node: any NodeTools, until end: Duration)
        async throws(GD2Error)
    {
        while true {
            let current = await state(of: volume, on: node)
            if current == .connected { return }
            if current == .disconnected { await restart(volume, on: node) }
            if await pause(until: end) { continue }
            let cause = current == .stopped ? "is not running" : "has not connected to all bricks"
            throw GD2Error(.unavailable, "the scrubber \(cause); try again in a minute")
        }
    }

    /// Processes that are younger than `grace` count as connecting.
    private func state(of volume: Volume, on node: any NodeTools, grace: Duration = .zero) async
        -> State
    {
        let processes = await node.processes(of: volume)
        let roles = volume.bricks(of: node.peer).map { NodeProcess.Role.brick($0.path) }
        let ages = processes.filter { roles.contains($0.role) }.map(\.age)
        guard let youngest = ages.min() else { return .connected }
        let isSettled = youngest >= max(grace, Self.reconnectTime)
        guard let scrubber = processes.first(where: { $0.role == .daemon(Self.kind) }) else {
            return isSettled ? .stopped : .connecting
        }
        // Surplus scanners belong to an old graph, and could hide a missing scanner.
        let scanners = scrubber.waits[Self.scanner]?.count ?? 0
        if scanners >= ages.count, scanners <= roles.count { return .connected }
        let isOld = scrubber.age >= max(grace, Self.connectTime)
        return isSettled && isOld ? .disconnected : .connecting
    }

    private func restart(_ volume: Volume, on node: any NodeTools) async {
        let now = clock.now()
        let isDue = restarts.withLock { restarts in
            restarts = restarts.filter { now - $0.value < Self.restartPause }
            guard restarts[volume.id] == nil else { return false }
            restarts[volume.id] = now
            return true
        }
        if isDue { await node.restartDaemon(Self.kind, of: volume) }
    }

    /// Returns false at the deadline, or if the task is cancelled.
    private func pause(until end: Duration) async -> Bool {
        guard clock.now() < end else { return false }
        return (try? await clock.sleep(Self.poll)) != nil
    }

    private func send(_ request: String, _ volume: Volume, _ node: any NodeTools)
        async throws(GD2Error) -> [String: String]
    {
        try await node.callDaemon(
            Self.kind, of: volume, operation: Self.operation,
            name: volume.head.volfileName.description, input: ["scrub-value": request])
    }
}
