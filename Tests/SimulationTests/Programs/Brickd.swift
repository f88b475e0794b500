import BrickAPI
import Feature
import GD2Error
import GlusterModel
import NodeTesting
import StoreAPI
import StoreMirror

@testable import BrickService
@testable import PmapService

/// gd2-brickd: its real supervisor, step runner and clean-ups, on simulated processes and disks.
final class Brickd: @unchecked Sendable {
    let run: Run
    private(set) var stepsRunning = 0
    /// The revision of the supervisor's view.
    private(set) var revision: Int64 = 0
    private let world: World
    private let supervisor: Supervisor
    /// Returns the same runner each time, unless fencing is disabled.
    private let steps: () -> StepRunner

    private struct Tools: QuietNode {}

    init(world: World, node: Node) {
        let run = Run(node: node.index, in: world)
        let (store, log) = (StoreRoute(world: world, run: run), run.log)
        let mirror = StoreMirror(
            store: store, prefixes: { [$0.peers, $0.volumes, $0.transactions] },
            stateFile: "\(world.directory)/brickd-\(node.index)", log: log, clock: run.clock)
        let command = ProcessCommand(configuration: BrickConfiguration(), peer: node.peer)
        let supervisor = Supervisor(
            host: SimulatedHost(world: world, node: node, run: run, command: command),
            command: command,
            plan: ProcessPlan(peer: node.peer, daemons: []),
            incarnation: IncarnationID(using: &world.scheduler.generator), log: log)
        let actions: [any StepAction] = [
            MarkBricks(world: world, node: node, cluster: ClusterReader(mirror)),
            UnmarkBricks(world: world, node: node, supervisor: supervisor),
        ]
        let runner = { (fences: Int) in
            StepRunner(
                store: store, mirror: mirror, actions: actions, node: Tools(),
                fences: Fences(path: "\(world.directory)/fences-\(fences)"), log: log)
        }
        let fenced = runner(node.index)
        steps = {
            world.mutations.contains(.noFencing)
                ? runner(world.scheduler.random(100...Int.max)) : fenced
        }
        (self.run, self.world, self.supervisor) = (run, world, supervisor)
        let cleanups = PendingCleanups(
            store: store, mirror: mirror, steps: fenced, log: log, clock: run.clock)
        run.start { try await mirror.run() }
        run.start { await supervisor.run() }
        run.start { try await cleanups.run() }
        run.start { await self.follow(mirror, cleanups) }
    }

    func step(_ command: StepCommand, _ reply: @escaping (Result<Void, GD2Error>) -> Void) {
        nonisolated(unsafe) let reply = reply
        stepsRunning += 1
        run.start { [self] in
            defer { stepsRunning -= 1 }
            try await run.sleep(world.scheduler.ms(1...30))
            do { reply(.success(try await steps().run(command))) } catch {
                reply(.failure(error as? GD2Error ?? GD2Error(.unavailable, "\(error)")))
            }
        }
    }

    func signedIn(_ name: String, pid: Int32) {
        run.start { await self.supervisor.signedIn(name, pid: pid) }
    }

    func watch(_ watcher: Run, _ send: @escaping ([String: PortTable.Entry]) -> Void) {
        nonisolated(unsafe) let send = send
        run.start { [supervisor] in
            var last: [String: PortTable.Entry]?
            for await _ in await supervisor.changes() {
                guard watcher.isAlive else { return }
                let ports = await Dictionary(
                    supervisor.ports.map { ($0.name, PortTable.Entry(port: $0.port, pid: $0.pid)) }
                ) { $1 }
                if exchange(&last, with: ports) != ports { send(ports) }
            }
        }
    }

    private func follow(_ mirror: StoreMirror, _ cleanups: PendingCleanups) async {
        var decoder = ClusterDecoder()
        for await view in mirror.changes() {
            var state = decoder.state(of: view)
            if world.mutations.contains(.oldViewEnds) { state.freshness = .current }
            revision = view.revision
            world.history.seen(revision, by: run.node)
            await supervisor.update(state, changed: decoder.changed)
            cleanups.see(view)
        }
    }
}
