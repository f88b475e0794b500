import BrickAPI
import Feature
import FeatureModel
import Formats
import GlusterModel
import Logging
import Processes
import StoreAPI
import StoreMirror
import TestTiming
import Testing
import Volgen

@testable import BrickService

@Suite struct SupervisorTests {
    let host = FakeHost()
    let own = PeerID(high: 0, low: 1)
    private let other = PeerID(high: 0, low: 2)

    func supervisor(
        _ daemons: [any ManagedDaemon] = Features.all.flatMap(\.daemons)
    ) -> Supervisor {
        Supervisor(
            host: host, command: command, plan: ProcessPlan(peer: own, daemons: daemons),
            incarnation: IncarnationID(high: 0, low: 1), log: Logger(label: "test"))
    }

    var command: ProcessCommand {
        ProcessCommand(configuration: BrickConfiguration(), peer: own)
    }

    func volume(
        _ name: String, _ number: UInt64 = 1, state: VolumeState = .started,
        on peers: [PeerID]? = nil, generation: Int = 1
    ) throws -> Volume {
        let peers = peers ?? [own, own]
        let bricks = try peers.enumerated().map { index, peer in
            Brick(
                id: BrickID(high: number, low: UInt64(index)), peer: peer,
                path: try BrickPath(validating: "/bricks/\(name)-\(index)"), index: index)
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: number), name: try VolumeName(validating: name),
            state: state, generation: generation, bricksCount: bricks.count, digest: "")
        return Volume(
            head: head,
            topology: Topology(layout: .replicate(copies: 2, arbiter: false), bricks: bricks),
            options: [:])
    }

    func state(
        _ volumes: [Volume], freshness: MirrorView.Freshness = .current
    ) -> ClusterState {
        var state = ClusterState()
        state.identity = StoreIdentity(
            cluster: ClusterID(high: 0, low: 1), peer: own, epoch: Epoch(1))
        state.freshness = freshness
        for (peer, name) in [(own, "h1"), (other, "h2")] {
            state.peers[peer] = Peer(id: peer, name: name, addresses: [name], clientAddresses: [])
        }
        for volume in volumes { state.volumes[volume.id] = volume }
        return state
    }

    /// Runs the supervisor until `body` returns.
    func with(
        _ supervisor: Supervisor, _ body: @escaping @Sendable () async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await supervisor.run() }
            try await body()
            group.cancelAll()
            host.advance(by: .seconds(600))
        }
    }

    /// Advances the clock until `isSo` returns true.
    func expect(
        _ what: Comment, _ isSo: @Sendable () async -> Bool,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws {
        try await until(what, sourceLocation: sourceLocation) {
            if await isSo() { return true }
            host.advance(by: .milliseconds(20))
            return false
        }
    }

    @Test func bricksAndDaemonsOfAStartedVolumeRun() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0")]))
            try await expect("both bricks and the self-heal daemon start") {
                host.running("gluster-brick-gv0").count == 2
                    && host.running("gluster-shd-gv0").count == 1
            }
            let brick = try #require(host.running("gluster-brick-gv0").first)
            #expect(await supervisor.ports.isEmpty, "a brick has a port once it has signed in")
            let path = try #require(brick.spec.arguments.first { $0.hasPrefix("/bricks/") })
            await supervisor.signedIn(path, pid: brick.pid)
            #expect(await supervisor.ports.map(\.name) == [path])
            #expect(host.launches.allSatisfy { !$0.spec.unit.contains("bitd") })
        }
    }

    /// This holds even if the volume receives a start request.
    @Test func nothingRunsOnANodeInMaintenance() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            var state = state([try volume("gv0")])
            await supervisor.update(state)
            try await expect("bricks run") { host.running("gluster-brick-gv0").count == 2 }
            state.peers[own]?.isInMaintenance = true
            await supervisor.update(state, changed: [])
            try await expect("all ends") { host.running("gluster-").isEmpty }
            let requests = VolumeID(high: 0, low: 1)
            state.volumes[requests]?.head.startRequests += 1
            await supervisor.update(state, changed: [requests])
            state.peers[own]?.isInMaintenance = false
            await supervisor.update(state, changed: [])
            try await expect("bricks run again") { host.running("gluster-brick-gv0").count == 2 }
            let launches = host.launches.count { $0.spec.unit.contains("gluster-brick") }
            #expect(launches == 4)
        }
    }

    /// Clients need a removed brick until they have the new volfile. A replaced brick must stop
    /// immediately.
    @Test func removedBrickStopsLaterThanAReplacedOne() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            var volume = try volume("gv0", on: [own, own, own])
            await supervisor.update(state([volume]))
            try await expect("they start") { host.running("gluster-brick-gv0").count == 3 }
            for brick in host.running("gluster-brick-gv0") {
                let path = try #require(brick.spec.arguments.first { $0.hasPrefix("/bricks/") })
                await supervisor.signedIn(path, pid: brick.pid)
            }
            let (removed, before) = (volume.topology.bricks[2].path, host.now)
            volume.topology.bricks.removeLast()
            volume.topology.bricks[1].peer = other
            await supervisor.update(state([volume]))
            try await expect("the replaced one ends") {
                host.running("gluster-brick-gv0").count == 2
            }
            #expect(
                host.running("gluster-brick-gv0").contains {
                    $0.spec.arguments.contains("\(removed)")
                })
            try await expect("the removed one ends") {
                host.running("gluster-brick-gv0").count == 1
            }
            #expect(host.now - before >= Limits.removedBrick)
        }
    }

    @Test func nodeWhoseBricksAreNewerThanATaskDoesNotRunIt() async throws {
        let before = try volume("gv0", on: [other, other])
        var volume = try volume("gv0", on: [other, other, own, own])
        let plan = ProcessPlan(peer: own, daemons: Features.all.flatMap(\.daemons))
        let daemons = { (volume: Volume) in
            plan.processes(of: volume).compactMap { process in
                if case .daemon(let kind, _) = process.role { kind } else { nil }
            }
        }
        for (topology, takesPart) in [(before.topology, false), (volume.topology, true)] {
            volume.head.tasks = [
                "rebalance": VolumeTask(id: "a", command: "start", startedMs: 1, for: topology)
            ]
            #expect(daemons(volume).contains("rebalance") == takesPart)
        }
    }

    /// A daemon with a task is restarted until it reports that the task is finished.
    @Test func finishedTaskDoesNotRunAgain() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            var volume = try volume("gv0", on: [own, own, own, own])
            let unit = "gluster-rebalance-gv0"
            await supervisor.update(state([volume]))
            volume.head.tasks = [
                "rebalance": VolumeTask(
                    id: "a", command: "start", startedMs: 1, for: volume.topology)
            ]
            await supervisor.update(state([volume]))
            #expect(await supervisor.heldMigrations == [volume.id])
            try await supervisor.finishWalk(of: volume, unreadable: nil)
            try await expect("it starts") { host.running(unit).count == 1 }
            let first = try #require(host.running(unit).first)
            host.end(first.pid)
            try await expect("it starts again") {
                host.running(unit).first.map { $0.pid != first.pid } ?? false
            }
            try await supervisor.finishTask("rebalance", of: volume.id, answer: ["files": "3"])
            try await expect("it ends") { host.running(unit).isEmpty }
            let launches = host.launches.count
            await supervisor.update(state([volume]))
            #expect(await supervisor.finishedTask("rebalance", of: volume) == ["files": "3"])
            volume.head.tasks?["rebalance"]?.id = "b"
            await supervisor.update(state([volume]))
            #expect(await supervisor.heldMigrations == [volume.id])
            try await supervisor.finishWalk(of: volume, unreadable: nil)
            try await expect("the next one starts") { host.running(unit).count == 1 }
            #expect(host.launches.count == launches + 1)
            #expect(await supervisor.finishedTask("rebalance", of: volume) == nil)
            volume.head.tasks?["rebalance"]?.isStopped = true
            await supervisor.update(state([volume]))
            try await expect("it is stopped") { host.running(unit).isEmpty }
        }
    }

    @Test func restartsABrickThatExits() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0", on: [own, other])]))
            try await expect("the brick starts") { host.running("gluster-brick").count == 1 }
            let first = try #require(host.running("gluster-brick").first)
            host.end(first.pid)
            try await expect("another process takes its place") {
                host.running("gluster-brick").first.map { $0.pid != first.pid } ?? false
            }
        }
    }

    @Test func daemonIsRestartedOnDemand() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            let volume = try volume("gv0", on: [own, other])
            await supervisor.update(state([volume]))
            try await expect("the daemon starts") { host.running("gluster-shd").count == 1 }
            let first = try #require(host.running("gluster-shd").first)
            try await expect("it is online") {
                await supervisor.processes(of: volume.id).contains { $0.pid == first.pid }
            }
            await supervisor.restart(.daemon(kind: "shd", volume.id))
            try await expect("another process takes its place") {
                host.running("gluster-shd").first.map { $0.pid != first.pid } ?? false
            }
            try await expect("that one stays") {
                await supervisor.slots.all.values.allSatisfy { !$0.isRetiring }
            }
        }
    }

    @Test func staleViewStopsNoProcess() async throws {
        let socket = command.socket(key: "brick /bricks/gv0-0")
        let pid = host.addRunning(socket, port: 49_200)
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            let stopped = try volume("gv0", state: .stopped, on: [own, other])
            await supervisor.update(state([stopped], freshness: .stale(age: nil)))
            await supervisor.update(state([], freshness: .stale(age: nil)))
            #expect(host.isRunning(pid), "what an old view says is no reason to end a brick")
            await supervisor.update(state([stopped]))
            try await expect("the store says that it is stopped") { !host.isRunning(pid) }
        }
    }

    @Test func runningBrickIsAdoptedAndNotStartedTwice() async throws {
        let pid = host.addRunning(command.socket(key: "brick /bricks/gv0-0"), port: 49_200)
        host.setServing(49_200)
        let supervisor = supervisor([])
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0", on: [own, other])]))
            try await expect("it is online with its port") {
                await supervisor.ports.map(\.port) == [49_200]
            }
            #expect(host.launches.isEmpty && host.isRunning(pid))
        }
    }

    /// A brick that has just started is not listening yet, so its port looks free.
    @Test func portOfARunningBrickIsNotGivenToAnother() async throws {
        _ = host.addRunning(command.socket(key: "brick /bricks/gv0-0"), port: 49_152)
        let supervisor = supervisor([])
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0"), try volume("gv1", 2)]))
            try await expect("the others start") { host.launches.count == 3 }
            let ports = host.launches.compactMap { launch in
                launch.spec.arguments.firstIndex(of: "--brick-port").map {
                    launch.spec.arguments[$0 + 1]
                }
            }
            #expect(Set(ports) == ["49153", "49154", "49155"])
        }
    }

    @Test func brickIsNotOnlineWhenAnotherBrickServesItsPort() async throws {
        let path = try BrickPath(validating: "/bricks/gv0-0")
        for name in ["gv0-0", "gv0-1"] {
            _ = host.addRunning(command.socket(key: "brick /bricks/\(name)"), port: 49_200)
        }
        host.setServing(49_200, path)
        let supervisor = supervisor([])
        try await with(supervisor) {
            await supervisor.update(state([try volume("gv0")]))
            try await expect("the one that answers is online") {
                await !supervisor.ports.isEmpty
            }
            #expect(await supervisor.ports.map(\.name) == [path.description])
        }
    }

    @Test func orphanedProcessIsStoppedOnceTheViewIsCurrent() async throws {
        let pid = host.addRunning(command.socket(key: "brick /bricks/gone"), port: 49_200)
        let supervisor = supervisor()
        await supervisor.update(state([], freshness: .stale(age: nil)))
        #expect(host.isRunning(pid))
        await supervisor.update(state([]))
        #expect(!host.isRunning(pid))
    }

    @Test func brickOfGlusterdIsAdoptedWhenItsVolumeIsImported() async throws {
        let supervisor = supervisor([])
        try await with(supervisor) { [host] in
            host.advance(by: .seconds(3600))
            let socket = command.socket(key: "brick /bricks/gv0-0")
            let pid = host.addRunning(socket, port: 49_200, isGlusterds: true)
            host.setServing(49_200)
            await supervisor.update(state([]))
            #expect(host.isRunning(pid))
            await supervisor.update(state([try volume("gv0", on: [own, other])]))
            try await expect("it is online with its port") {
                await supervisor.ports.map(\.port) == [49_200]
            }
            // Simulate `import back`.
            var back = state([try volume("gv0", on: [own, other])])
            back.peers[own]?.isUnderGlusterd = true
            await supervisor.update(back, changed: [])
            #expect(await supervisor.ports.isEmpty)
            await supervisor.update(state([]))
            #expect(host.isRunning(pid) && host.launches.isEmpty)
        }
    }

    /// Otherwise the daemon would heal using a topology that may have changed while this node was
    /// down.
    @Test func selfHealDaemonWaitsForACurrentViewIfBricksMayHaveMoved() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            let volume = try volume("gv0", on: [own, other])
            await supervisor.update(state([volume], freshness: .stale(age: nil)))
            try await expect("the brick starts") { host.running("gluster-brick").count == 1 }
            #expect(host.running("gluster-shd").isEmpty)
            await supervisor.update(state([volume]))
            try await expect("the daemon follows") { host.running("gluster-shd").count == 1 }
        }
    }

    @Test func daemonIsReplacedWhenTheTopologyChanges() async throws {
        let supervisor = supervisor()
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0")]))
            try await expect("it starts") { host.running("gluster-shd").count == 1 }
            let first = try #require(host.running("gluster-shd").first)
            await supervisor.update(state([try volume("gv0", generation: 2)]))
            try await expect("one with the new topology takes its place") {
                host.running("gluster-shd").map(\.pid) != [first.pid]
                    && host.running("gluster-shd").count == 1
            }
            #expect(host.running("gluster-brick").count == 2, "the bricks run on")
        }
    }

    @Test func brickWithoutItsMarkIsNotStartedAndSaysWhy() async throws {
        host.removeMark(of: try BrickPath(validating: "/bricks/gv0-0"))
        let supervisor = supervisor([])
        try await with(supervisor) { [host] in
            let volume = try volume("gv0", on: [own, other])
            await supervisor.update(state([volume]))
            try await expect("the reason is reported") {
                await supervisor.newReports(also: [volume.id]).reports[volume.id]??
                    .bricks.first?.message == "it is no brick"
            }
            #expect(host.launches.isEmpty)
        }
    }

    @Test func brickThatIsResetDuringItsStartIsAnnouncedFirst() async throws {
        let path = try BrickPath(validating: "/bricks/gv0-0")
        host.beginReset(of: path)
        let supervisor = supervisor([])
        try await with(supervisor) { [host] in
            await supervisor.update(state([try volume("gv0", on: [own, other])]))
            try await expect("the brick starts") { !host.running("gluster-brick").isEmpty }
            #expect(!host.isUnannounced(path))
        }
    }
}
