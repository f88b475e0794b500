import BrickAPI
import GD2Error
import GlusterModel
import StoreAPI
import StoreMirror
import StoreSchema
import Transaction

@testable import RESTControl

/// gd2-rest: its real session, transaction runner, and creation and deletion of volumes.
struct Rest {
    let run: Run
    private let world: World
    private let transactions: VolumeTransactions
    private var cluster: ClusterAccess { transactions.cluster }

    init(world: World, node: Node) throws {
        let run = Run(node: node.index, in: world)
        (self.run, self.world) = (run, world)
        let (store, log) = (StoreRoute(world: world, run: run), run.log)
        let mirror = StoreMirror(
            store: store,
            prefixes: { [$0.peers, $0.volumes, $0.transactions, $0.sessions, $0.schemaVersion] },
            stateFile: "\(world.directory)/rest-\(node.index)", log: log, clock: run.clock)
        let session = Session(store: store, mirror: mirror, log: log, clock: run.clock) {
            IncarnationID(using: &world.scheduler.generator)
        }
        let runner = TransactionRunner(
            store: store, mirror: mirror, session: session, bricks: Relay(world: world, run: run),
            events: nil, log: log, clock: run.clock)
        // Only the checks before a change use this client, and the simulation skips them.
        let unused = try StoreClient(
            path: "/none",
            caller: CallerBuild(program: "gd2-rest", report: SuiteBuild.current.report))
        let cluster = ClusterAccess(
            local: LocalStore(
                calls: ClusterClient(unused), store: store, mirror: mirror,
                status: { try await unused.status() }),
            reader: ClusterReader(mirror), session: session,
            gates: FeatureGates(store: store, build: .current))
        transactions = VolumeTransactions(
            cluster: cluster, runner: runner,
            jobs: JobController(
                store: store, mirror: mirror, session: session, events: cluster.events,
                convergence: .zero, unreachable: { _ in [] }, log: log))
        run.start { try await mirror.run() }
        run.start { try await session.run() }
        run.start { try await runner.run() }
    }

    var volumes: [Volume] { cluster.reader.current.volumes.values.sorted { $0.id < $1.id } }

    func create(_ name: VolumeName, _ bricks: [Brick], reuse: Bool) {
        run.start {
            let topology = Topology(layout: .distribute, bricks: bricks)
            let head = VolumeHead(
                id: VolumeID(using: &world.scheduler.generator), name: name, state: .created,
                generation: 1, bricksCount: bricks.count,
                digest: try TopologyDigest.hex(of: topology))
            let volume = Volume(head: head, topology: topology, options: [:])
            let steps = Step.perNode(.prepareBricks, bricks, volume, BrickFlags(reuseBricks: reuse))
            try await transactions.create(volume, steps, request(), cluster.current())
            world.history.acknowledgedCreate(head.id)
        }
    }

    func delete(_ volume: Volume) {
        run.start {
            let (state, request) = (try cluster.current(), request())
            let current = try cluster.volume("\(volume.id)", in: state)
            try state.checkDeletable(current, named: "\(volume.id)")
            try await transactions.remove(current, in: state, steps: nil, request)
            world.history.acknowledgedDelete(volume.id)
        }
    }

    /// Sets the state with a single write, without the job that waits for the nodes.
    func setState(_ volume: Volume, _ state: VolumeState) {
        run.start {
            var head = volume.head
            head.state = state
            let key = Store.keys.volumeHead(head.id)
            guard let known = cluster.mirror.view.values[key] else { return }
            _ = try await cluster.store.txn(
                if: [
                    .modRevision(key: key, equals: known.modRevision),
                    .createRevision(key: Store.keys.lock("volume/\(head.name)"), equals: 0),
                ],
                then: [.put(key: key, value: RecordCoding.encode(head))])
        }
    }

    private func request() -> ChangeRequest {
        var request = ChangeRequest(by: "load")
        request.job = JobID(using: &world.scheduler.generator)
        return request
    }
}

/// Routes steps to gd2-brickd on any node.
private struct Relay: StepTarget {
    let world: World
    let run: Run

    func run(_ command: StepCommand, on peer: PeerID) async throws {
        let node = world.nodes[Int(peer.low) - 1]
        let outcome: Result<Void, GD2Error>? = try await run.wait { completion in
            world.call(
                from: run, to: node.index, timeout: .seconds(5),
                find: { node.brickd.map { ($0, $0.run) } },
                handle: { $0.step(command, $1) }, completion: completion)
        }
        guard let outcome else {
            throw GD2Error(.unavailable, "node \(node.index) does not answer")
        }
        try outcome.get()
    }

    func isAway(_ peer: PeerID) async -> Bool {
        let node = world.nodes[Int(peer.low) - 1]
        return !node.isUp || node.pausedUntil > world.now
            || !world.network.talk(run.node, node.index)
    }
}
