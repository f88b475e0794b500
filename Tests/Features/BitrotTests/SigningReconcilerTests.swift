import EventLoops
import Feature
import GD2Error
import GlusterModel
import NodeTesting
import Synchronization
import TestTiming
import Testing

@testable import FeatureNode

@Suite struct SigningReconcilerTests {
    /// A node with one brick and the bitrot daemon.
    private final class Node: QuietNode {
        let peer: PeerID
        let acts = Mutex<[String]>([])
        let found: Mutex<[NodeProcess]>

        init(
            _ volume: Volume, signing: Bool = true, lastSeen: Int = 2, age: Duration = .seconds(60)
        ) {
            let brick = volume.topology.bricks[0]
            peer = brick.peer
            found = Mutex([
                NodeProcess(
                    role: .brick(brick.path), pid: 1, age: age,
                    waits: signing ? [SigningReconciler.signing: [5]] : [:]),
                NodeProcess(
                    role: .daemon("bitd"), pid: 2, age: age,
                    waits: [SigningReconciler.listening: [9, lastSeen]]),
                NodeProcess(role: .daemon("scrub"), pid: 3, age: age, waits: [:]),
            ])
        }

        func processes(of volume: Volume) async -> [NodeProcess] { found.withLock { $0 } }
        func reload(_ process: NodeProcess, of volume: Volume) async {
            acts.withLock { $0.append("reload \(process.pid)") }
        }
        func restartDaemon(_ kind: String, of volume: Volume) async {
            acts.withLock { $0.append("restart \(kind)") }
        }
    }

    private func acts(
        after runs: Int = 1, _ reconciler: SigningReconciler, _ node: Node, _ volume: Volume
    ) async -> [String] {
        for _ in 0..<runs { await reconciler.run(for: volume, on: node) }
        return node.acts.withLock { $0 }
    }

    @Test func aScrubStatusWaitsForTheWorkerThreadAndReloadsOnlyOnce() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let (node, clock) = (
            Node(volume, signing: false), ManualClock(skipping: [StubThreads.poll])
        )
        let threads = StubThreads(clock: clock.service)
        await SigningReconciler(threads) { _, _ in false }.run(for: volume, on: node)
        let error = await #expect(throws: GD2Error.self) {
            try await threads.require(for: volume, on: node)
        }
        #expect(error?.code == .unavailable)
        #expect(node.acts.withLock { $0 } == ["reload 1"])
        node.found.withLock { $0[0].waits[StubThreads.worker] = [1] }
        try await threads.require(for: volume, on: node)
        #expect(node.acts.withLock { $0 } == ["reload 1"])
    }

    @Test func healthyProcessesAreLeftAlone() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        #expect(await acts(SigningReconciler { _, _ in true }, Node(volume), volume).isEmpty)
    }

    @Test(arguments: [false, true])
    func disconnectedDaemonIsRestartedIfFilesAreUnsigned(isBehind: Bool) async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let node = Node(volume)
        node.found.withLock {
            $0[1] = NodeProcess(role: .daemon("bitd"), pid: 2, age: .seconds(60), waits: [:])
        }
        let done = await acts(SigningReconciler { _, _ in isBehind }, node, volume)
        #expect(done == (isBehind ? ["restart bitd"] : []))
    }

    @Test func brickWithoutASigningThreadIsReloaded() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let node = Node(volume, signing: false)
        #expect(await acts(SigningReconciler { _, _ in true }, node, volume) == ["reload 1"])
    }

    /// Other versions of GlusterFS may use a different thread name.
    @Test func ineffectiveReloadsBackOff() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let node = Node(volume, signing: false)
        let clock = ManualClock()
        let reconciler = SigningReconciler(StubThreads(clock: clock.service)) { _, _ in true }
        for _ in 0..<20 {
            await reconciler.run(for: volume, on: node)
            clock.advance(by: .seconds(30))
        }
        #expect(node.acts.withLock { $0.count } == 6)
    }

    @Test func idleBitrotDaemonIsRestartedIfFilesAreUnsigned() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        for isWaiting in [true, false] {
            let reconciler = SigningReconciler { _, _ in isWaiting }
            let expected = isWaiting ? ["restart bitd"] : []
            #expect(await acts(reconciler, Node(volume, lastSeen: 1), volume) == expected)
        }
    }

    @Test func repeatedRestartsBackOff() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let reconciler = SigningReconciler { _, _ in true }
        let young = Node(volume, lastSeen: 1, age: .seconds(20))
        #expect(await acts(after: 5, reconciler, young, volume).isEmpty)
        let node = Node(volume, lastSeen: 1, age: .seconds(70))
        #expect(await acts(after: 9, reconciler, node, volume).count == 5)
        let works = Node(volume, lastSeen: 2)
        #expect(await acts(reconciler, works, volume).isEmpty)
        #expect(await acts(reconciler, node, volume).count == 6)
    }

    @Test func anUnrelatedRestartResetsTheBackoff() async throws {
        let volume = try await BitrotVolumes().volume("gv0")
        let reconciler = SigningReconciler { _, _ in true }
        var restarted: [Int32] = []
        for pid: Int32 in [10, 11, 12] {
            let node = Node(volume, lastSeen: 1, age: .seconds(40))
            node.found.withLock { $0[1].pid = pid }
            if await !acts(after: 4, reconciler, node, volume).isEmpty { restarted.append(pid) }
        }
        // Process 11 replaces process 10 after four restarts, so it gets 60 s.
        #expect(restarted == [10, 12])
    }
}
