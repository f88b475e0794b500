import EventLoops
import Feature
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema

/// Gives features access to this node.
struct LocalNode: NodeTools {
    let peer: PeerID
    let supervisor: Supervisor
    let store: any KeyValueStore
    let gates: FeatureGates

    func volume(_ id: VolumeID) async -> Volume? { await supervisor.cluster.volumes[id] }

    func managedVolumes() async -> [Volume] { await supervisor.volumeLists.managed }

    func startedVolumes() async -> [Volume] { await supervisor.volumeLists.started }

    func volume(ofVolfiles name: String) async -> Volume? {
        await supervisor.cluster.volumes.values.first { "\($0.head.volfileName)" == name }
    }

    func callDaemon(
        _ kind: String, of volume: Volume, operation: UInt32, name: String, input: [String: String]
    ) async throws(GD2Error) -> [String: String] {
        guard let daemon = await supervisor.daemon(kind, of: volume.id) else {
            throw GD2Error(
                .unavailable,
                "the \(kind) daemon for volume \(volume.name) is not running on this node")
        }
        let call = DaemonCall(
            socket: daemon.socket, operation: operation, name: name, input: input)
        do { return try await call.run() } catch {
            throw GD2Error(
                error.code,
                "request to the \(daemon.title) of volume \(volume.name) failed: \(error.message)")
        }
    }

    func callBrick(
        _ brick: Brick, of volume: Volume, operation: UInt32, input: [String: String]
    ) async throws(GD2Error) -> [String: String] {
        let role = ProcessRole.brick(volume.id, index: brick.index)
        guard let socket = await supervisor.slots[role]?.callSocket else {
            throw GD2Error(.unavailable, "the brick is not running")
        }
        let call = DaemonCall(
            socket: socket, operation: operation, name: "\(brick.path)", input: input)
        return try await call.run()
    }

    func runClient(
        _ program: String, _ arguments: [String], of volume: Volume
    ) async throws(GD2Error) -> ClientRun? {
        try await client.run(program, arguments, title: "\(program) for volume \(volume.name)")
    }

    func runOutside(
        _ program: String, _ arguments: [String], within deadline: Duration
    ) async throws(GD2Error) -> ClientRun {
        try await client.finish(program, arguments, within: deadline)
    }

    func startOutside(_ program: String, _ arguments: [String], title: String)
        async throws(GD2Error)
    {
        try await client.start(program: program, arguments, title: title)
    }

    func promises(on device: String) async -> [BrickID: UInt64] {
        var promises: [BrickID: UInt64] = [:]
        for volume in await supervisor.cluster.volumes.values where volume.head.snapshot == nil {
            for brick in volume.bricks(of: peer) where brick.space?.device == device {
                promises[brick.id] = brick.space?.promised
            }
        }
        return promises
    }

    func brickPaths() async -> [BrickPath] {
        await supervisor.cluster.volumes.values.flatMap { $0.bricks(of: peer).map(\.path) }
    }

    var directories: NodeDirectories { configuration.directories }

    private var configuration: BrickConfiguration { supervisor.command.configuration }

    private var client: ClientProgram {
        ClientProgram(host: supervisor.host, runDirectory: configuration.runDirectory)
    }

    func callSocket(
        _ name: String, _ procedure: GlusterProcedure, _ bodies: [[UInt8]]
    ) async throws(GD2Error) -> [[UInt8]] {
        let call = SocketCall(socket: "\(configuration.runDirectory)/\(name)", procedure: procedure)
        return try await call.run(bodies)
    }

    func runMounted(
        _ work: String, _ argument: [UInt8], on mount: ClientMount, waits: Bool
    ) async throws(GD2Error) -> [UInt8]? {
        let jobs = MountedJobs(configuration: configuration, program: client)
        return try await jobs.run(work, argument, on: mount, waits: waits)
    }

    func storedRecords(
        _ feature: String, of volume: Volume
    ) async throws(GD2Error) -> [String: [UInt8]] {
        do {
            let keys = try await store.identity().keys
            return try await store.records(below: keys.featureRecords(feature, of: volume.id))
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        do {
            let keys = try await store.identity().keys
            return try await store.records(below: keys.featureSettings(feature))
                .mapValues { String(decoding: $0, as: UTF8.self) }
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    func emit(_ event: FeatureEvent) async throws(GD2Error) {
        let record = StoredEvents(
            atMs: ServiceClock.system.unixMs(),
            events: [StoredEvent(event.name, gluster: event.gluster, event.data)])
        do {
            let keys = try await store.identity().keys
            try await gates.require(.events)
            _ = try await store.txn(if: [], then: [keys.putting(record, by: peer)])
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    func takeOver(_ brick: GlusterdBrick) async throws(GD2Error) {
        let socket = supervisor.command.socket(key: "brick \(brick.path)")
        try await supervisor.host.takeOver(brick, socket: socket)
    }

    func host(of peer: PeerID) async -> String? {
        await supervisor.cluster.peers[peer]?.addresses.first
    }

    func onlineBricks(of volume: Volume) async -> Set<Int> {
        await supervisor.onlineBricks(of: volume)
    }

    func processes(of volume: Volume) async -> [NodeProcess] {
        await supervisor.processes(of: volume.id)
    }

    func reload(_ process: NodeProcess, of volume: Volume) async {
        await supervisor.send(.reload, to: process.pid, of: volume.id)
    }

    func dump(_ process: NodeProcess, of volume: Volume) async {
        await supervisor.send(.dump, to: process.pid, of: volume.id)
    }

    func dumpClient(of volume: Volume, at address: String, pid: Int) async throws(GD2Error) -> Bool
    {
        var count = 0
        for name in volume.allNames {
            count += try await PmapCall(socket: configuration.localSocket).dumpClient(
                of: name, at: address, pid: pid)
        }
        return count > 0
    }

    func isOnline(_ kind: String, of volume: Volume) async -> Bool {
        await supervisor.slots[.daemon(kind: kind, volume.id)]?.machine.isConverged == true
    }

    func restartDaemon(_ kind: String, of volume: Volume) async {
        await supervisor.restart(.daemon(kind: kind, volume.id))
    }

    func finishTask(
        _ kind: String, of volume: Volume, answer: [String: String]
    ) async throws(GD2Error) {
        do { try await supervisor.finishTask(kind, of: volume.id, answer: answer) } catch {
            throw GD2Error(.unavailable, "cannot save the \(kind) result: \(error)")
        }
    }

    func finishedTask(_ kind: String, of volume: Volume) async -> [String: String]? {
        await supervisor.finishedTask(kind, of: volume)
    }
}

extension Supervisor {
    func onlineBricks(of volume: Volume) -> Set<Int> {
        let online = volume.bricks(of: plan.peer).filter { brick in
            guard let slot = slots[.brick(volume.id, index: brick.index)],
                slot.desired.brick?.path == brick.path, case .online = slot.machine.phase
            else { return false }
            return true
        }
        return Set(online.map(\.index))
    }

    func processes(of volume: VolumeID) -> [NodeProcess] {
        slots.serving(volume).compactMap { slot in
            guard slot.desired.isGlusterFS,
                case .online = slot.machine.phase, let pid = slot.process?.pid
            else { return nil }
            let known: NodeProcess.Role =
                switch slot.desired.program {
                case .brick(let brick, _): .brick(brick.path)
                case .daemon(let daemon, _): .daemon(daemon.kind)
                }
            return NodeProcess(
                role: known, pid: pid, age: host.now - slot.startedAt, waits: host.waits(of: pid))
        }
    }

    func send(_ signal: ProcessSignal, to pid: Int32, of volume: VolumeID) {
        slots.serving(volume).first { $0.process?.pid == pid }?
            .process?.send(signal)
    }

    /// Returns the socket of the volume's daemon, or else of the node-wide daemon of that kind.
    func daemon(_ kind: String, of volume: VolumeID) -> (socket: String, title: String)? {
        for role in [ProcessRole.daemon(kind: kind, volume), .daemon(kind: kind, nil)] {
            guard let slot = slots[role], case .daemon(let daemon, _) = slot.desired.program
            else { continue }
            return (slot.socket, daemon.title)
        }
        return nil
    }
}
