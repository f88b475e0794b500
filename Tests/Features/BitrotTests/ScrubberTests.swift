import EventLoops
import Feature
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import TestTiming
import Testing

@testable import FeatureNode

@Suite struct ScrubberTests {
    /// A node with all three bricks of the volume.
    private final class Node: QuietNode {
        struct State {
            var scanners: Int
            /// The number of scanners after a restart.
            var restarted = 3
            var age = Duration.seconds(100)
            var online = 3
            /// The number of `ondemand` requests that the scrubber rejects.
            var rejections = 0
            var isRunning = false
            var acts: [String] = []
        }

        let state: Mutex<State>

        init(_ state: State) { self.state = Mutex(state) }

        var acts: [String] { state.withLock { $0.acts } }

        func processes(of volume: Volume) async -> [NodeProcess] {
            let now = state.withLock { $0 }
            let bricks = volume.topology.bricks.prefix(now.online).map {
                NodeProcess(
                    role: .brick($0.path), pid: 1, age: now.age, waits: [StubThreads.worker: [1]])
            }
            let waits = [Scrubber.scanner: Array(repeating: 1, count: now.scanners)]
            return bricks + [
                NodeProcess(role: .daemon("scrub"), pid: 2, age: now.age, waits: waits)
            ]
        }

        func restartDaemon(_ kind: String, of volume: Volume) async {
            state.withLock { state in
                state.acts.append("restart \(kind)")
                state.scanners = state.restarted
            }
        }

        func callDaemon(
            _ kind: String, of volume: Volume, operation: UInt32, name: String,
            input: [String: String]
        ) async throws(GD2Error) -> [String: String] {
            guard input["scrub-value"] == "ondemand" else {
                return ["scrub-running": state.withLock { $0.isRunning } ? "1" : "0"]
            }
            let isAccepted = state.withLock { state in
                state.rejections -= 1
                if state.rejections < 0 { state.acts.append("scrub with \(state.scanners)") }
                return state.rejections < 0
            }
            guard isAccepted else { throw GD2Error(.conflict, "rejected") }
            return [:]
        }
    }

    private let volume: Volume
    private let clock: ManualClock
    private let scrubber: Scrubber

    init() async throws {
        var volume = try await BitrotVolumes(options: [BitrotOption.enabled: "on"]).volume("gv0")
        volume.topology.bricks = try (0..<3).map { index in
            Brick(
                id: BrickID(high: 0, low: UInt64(index)), peer: PeerID(high: 0, low: 1),
                path: try BrickPath(validating: "/b\(index)"), index: index)
        }
        self.volume = volume
        let clock = ManualClock(skipping: [Scrubber.poll])
        self.clock = clock
        scrubber = Scrubber(StubThreads(clock: clock.service), clock: clock.service)
    }

    @Test(arguments: [0, 2, 5])
    func aScrubStartsOnlyWithOneScannerForEachBrick(scanners: Int) async throws {
        let node = Node(.init(scanners: scanners))
        try await scrubber.scrub(volume, on: node)
        #expect(node.acts == ["restart scrub", "scrub with 3"])
    }

    @Test func anOfflineBrickNeedsNoScanner() async throws {
        let node = Node(.init(scanners: 2, online: 2))
        try await scrubber.scrub(volume, on: node)
        #expect(node.acts == ["scrub with 2"])
    }

    @Test func requestsFailIfARestartDoesNotHelp() async {
        let node = Node(.init(scanners: 2, restarted: 2))
        let error = await #expect(throws: GD2Error.self) {
            try await scrubber.scrub(volume, on: node)
        }
        #expect(error?.message.contains("has not connected to all bricks") == true)
        #expect(clock.now < .seconds(10))
        await #expect(throws: GD2Error.self) { try await scrubber.status(of: volume, on: node) }
        #expect(node.acts == ["restart scrub"])
    }

    @Test func aRejectedRequestIsRepeatedUnlessAScrubIsRunning() async throws {
        let starting = Node(.init(scanners: 3, rejections: 2))
        try await scrubber.scrub(volume, on: starting)
        #expect(starting.acts == ["scrub with 3"])
        let busy = Node(.init(scanners: 3, rejections: 1, isRunning: true))
        let error = await #expect(throws: GD2Error.self) {
            try await scrubber.scrub(volume, on: busy)
        }
        #expect(error?.message == "a scrub is already running")
    }

    @Test func newProcessesGetTimeToConnect() async {
        let node = Node(.init(scanners: 0, age: .seconds(1)))
        await scrubber.reconcile(volume, on: node)
        #expect(node.acts.isEmpty)
        #expect(await scrubber.fault(of: volume, on: node) == nil)
        node.state.withLock { $0.age = .seconds(100) }
        #expect(await scrubber.fault(of: volume, on: node) == .disconnected)
    }

    @Test(arguments: [(3, 1), (2, 6)])
    func theTaskRestartsAndBacksOff(restarted: Int, restarts: Int) async {
        let node = Node(.init(scanners: 2, restarted: restarted))
        for _ in 0..<20 {
            await scrubber.reconcile(volume, on: node)
            clock.advance(by: .seconds(30))
        }
        #expect(node.acts.count == restarts)
    }
}
