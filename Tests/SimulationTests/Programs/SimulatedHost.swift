import Feature
import GD2Error
import GlusterModel
import Processes

@testable import BrickService

/// A node's processes and disk, as the real supervisor sees them.
struct SimulatedHost: ProcessHost {
    let world: World
    let node: Node
    let run: Run
    let command: ProcessCommand
    private let began: Duration

    init(world: World, node: Node, run: Run, command: ProcessCommand) {
        (self.world, self.node, self.run, self.command, began) = (
            world, node, run, command, world.now
        )
    }

    var now: Duration { world.now - began }
    func sleep(for duration: Duration) async throws { try await run.sleep(duration) }

    func running() -> [String: FoundProcess] {
        guard !world.mutations.contains(.noAdoption) else { return [:] }
        return node.bricks.processes.reduce(into: [:]) {
            $0[command.socket(key: "brick \($1.path)")] = FoundProcess(pid: $1.pid, port: $1.port)
        }
    }

    func launch(_ spec: ProcessSpec) async throws(ProcessError) -> Int32 {
        let arguments = ProcessTable.Entry(pid: 0, arguments: spec.arguments)
        guard
            let path = arguments.value(after: "--brick-name").flatMap({
                try? BrickPath(validating: $0)
            }
            ),
            let port = arguments.value(after: "--brick-port").flatMap({ Int32($0) }),
            let volume = node.disk.marks[path]?.volume
        else { throw .noProcess }
        // systemd starts it even if this program dies meanwhile.
        let (pid, delay) = (port - Int32(BrickProcess.firstPort), world.scheduler.ms(1...50))
        world.scheduler.after(delay) {
            if node.isUp { node.bricks.start(pid, path, of: volume, on: node, in: world) }
        }
        try? await run.sleep(delay + world.scheduler.ms(1...30))
        return pid
    }

    func reservePort(but taken: Set<Int>, key: String?) -> any ReservedPort {
        world.pidLast += 1
        return Port(port: BrickProcess.firstPort + Int(world.pidLast))
    }

    func attach(to pid: Int32) -> (any AttachedProcess)? {
        process(pid).map { Attached(process: $0, host: self) }
    }
    func terminate(_ pid: Int32) {
        process(pid).map { node.bricks.signal($0, isKill: false, in: world) }
    }
    func age(of pid: Int32) -> Duration { world.now - (process(pid)?.startedAt ?? world.now) }
    func isListening(on port: Int) -> Bool {
        node.bricks.processes.contains { $0.port == port && $0.isServing }
    }
    func serves(_ brick: BrickPath, on port: Int) async -> Bool { isListening(on: port) }
    func servesTLS(on port: Int) async -> Bool { false }
    func hasSocket(_ path: String) -> Bool { running()[path] != nil }
    func place(of brick: Brick) -> any BrickPlace { Place(node: node, path: brick.path) }

    var multiplexer: any Multiplexer { NoMultiplexer() }

    // Nothing in the simulation uses these.
    func waits(of pid: Int32) -> [String: [Int]] { [:] }
    func signIn(to brick: BrickPath, of volume: Volume, on port: Int) async -> Bool { true }
    func removeSocket(_ path: String) {}
    func takeOver(_ brick: GlusterdBrick, socket: String) async {}
    func announce(_ brick: Brick, of volume: Volume, host: String, number: Int) async {}

    private func process(_ pid: Int32) -> BrickProcess? {
        node.bricks.processes.first { $0.pid == pid }
    }

    private struct Port: ReservedPort { let port: Int }

    private struct Attached: AttachedProcess {
        let process: BrickProcess
        let host: SimulatedHost
        var pid: Int32 { process.pid }

        func send(_ signal: ProcessSignal) {
            let (world, node) = (host.world, host.node)
            if signal == .terminate {
                world.history.ended(process.path, by: node.brickd?.revision ?? 0, of: node.index)
            }
            node.bricks.signal(process, isKill: signal == .kill, in: world)
        }

        func waitForExit() async -> String? {
            try? await host.run.wait { ended in
                process.follow { host.world.after(.zero, in: host.run) { ended("it ended") } }
            }
        }
    }

    private struct Place: BrickPlace {
        let node: Node
        let path: BrickPath
        let device = ""
        func problem(_ volume: VolumeID) -> String? { isMarked(volume) ? nil : "it has no mark" }
        func isMarked(_ volume: VolumeID) -> Bool { node.disk.marks[path]?.volume == volume }
        func isEmptyReplacement(of volume: VolumeID) -> Bool { false }
        func settle() {}
        var openChangelog: OpenChangelog? { nil }
        var interruptedWrites: InterruptedWrites? { nil }
        func isAhead(of volume: Volume, in epoch: Epoch, revision: Int64?) -> Bool { false }
        func note(_ brick: BrickID) {}
    }
}

/// Multiplexing is off, so a starting brick only removes its old log link.
private struct NoMultiplexer: Multiplexer {
    private func unused() -> Never { preconditionFailure("multiplexing is off") }

    func link(_ log: String, to shared: String?) { if shared != nil { unused() } }
    func volfile(_ id: String, for pid: Int32?) async -> String? { unused() }
    func attach(_ volfile: String, id: String, to place: SharedProcessID) async throws { unused() }
    func detach(_ brick: BrickPath, from place: SharedProcessID) async throws { unused() }
    func has(_ brick: BrickPath, in place: SharedProcessID) async -> Bool? { unused() }
    func openBricks(of pid: Int32) async -> Int { unused() }
    func listed(in place: SharedProcessID) -> [BrickPath] { unused() }
    func list(_ bricks: [BrickPath], in place: SharedProcessID) throws { unused() }
    func keepMounted(_ brick: BrickPath, for place: SharedProcessID) async { unused() }
}
