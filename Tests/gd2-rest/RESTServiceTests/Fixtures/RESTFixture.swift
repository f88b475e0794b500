import BrickAPI
import Crypto
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import Networks
import PmapAPI
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema
import StoreTesting
import Synchronization
import TemporaryFolder
import TestTiming
import Transaction
import XlatorTables

@testable import RESTControl
@testable import RESTGateway

/// gd2-rest's request handling on an in-memory store, without a socket or gd2-brickd.
struct RESTFixture {
    static let secret = Array("0123456789abcdef0123456789abcdef".utf8)
    /// Calls to the missing gd2-brickd take `read` in real time before they fail, so it is short.
    static let waits = LocalStore.Waits(
        read: .milliseconds(20), probes: .milliseconds(5), busy: .seconds(3_600))
    let store: InMemoryStore
    let cluster: FakeCluster
    let mirror: StoreMirror
    let nodes: NodeBricks
    /// No timeout of `nodes.local` or of the mirror expires unless a test advances this clock.
    let clock: ManualClock
    /// The services that apply changes. They run only in tests that need changes.
    private let services: Services
    /// Writes entries only if the test runs it.
    var audit: AuditLog { services.audit }
    var session: Session { services.session }
    var runner: TransactionRunner { services.runner }
    /// All listed routes, in order.
    let routes: [RouteDescription]
    let credentials: CredentialInventory
    private let responder: Responder

    private struct Services {
        var session: Session
        var runner: TransactionRunner
        var jobs: JobController
        var audit: AuditLog
    }

    struct Answer {
        var status: Int
        var headers: HTTPFields
        var body: Data

        func error() throws -> ErrorResponse { try value(ErrorResponse.self) }

        func value<Value: Decodable>(_ type: Value.Type) throws -> Value {
            try JSONDecoder().decode(type, from: body)
        }
    }

    /// With `steps`, changes are applied and `steps` stands in for the nodes. `convergence` is the
    /// timeout for waiting on nodes. Heal and rebalance are loaded only if `features` is not empty.
    static func with(
        secret: [UInt8]? = secret, steps: (any StepTarget)? = nil,
        convergence: Duration = .untilTheTestEnds, programs: [LocalDaemon] = [],
        features: [ControlPart] = [], _ body: (RESTFixture) async throws -> Void
    ) async throws {
        try await TemporaryFolder.with { directory in
            try await with(directory, secret, steps, convergence, programs, features, body)
        }
    }

    private static func with(
        _ directory: String, _ secret: [UInt8]?, _ steps: (any StepTarget)?,
        _ convergence: Duration,
        _ programs: [LocalDaemon], _ features: [ControlPart],
        _ body: (RESTFixture) async throws -> Void
    ) async throws {
        let identity = StoreIdentity(
            cluster: ClusterID(high: 1, low: 1), peer: PeerID(high: 2, low: 2), epoch: Epoch(1))
        let store = InMemoryStore(identity: identity)
        let peer = Peer(
            id: identity.peer, name: "n1", addresses: ["n1"], clientAddresses: ["n1:24007"])
        let written = try await store.txn(
            if: [],
            then: [
                .put(
                    key: identity.keys.peer(identity.peer), value: try RecordCoding.encode(peer)),
                .put(
                    key: identity.keys.schemaVersion,
                    value: try RecordCoding.encode(
                        StoredSchemaVersion(SuiteBuild.current.newest))),
            ])
        var log = Logger(label: "test")
        log.logLevel = .critical
        let clock = ManualClock(skipping: [
            RESTControl.Limits.freshPoll, RESTControl.Limits.writeRetry,
            RESTControl.Limits.newPeerEvery,
        ])
        let mirror = StoreMirror(
            store: store, prefixes: { [$0.prefix] }, stateFile: directory + "/view", log: log,
            clock: clock.timersOnly)
        let cluster = FakeCluster(store: store, identity: identity)
        let events = EventLog(store: store, file: directory + "/events", log: log)
        let gates = FeatureGates(store: store, build: .current)
        let recorder = EventRecorder(mirror: mirror, gates: gates)
        let local = LocalStore(
            calls: cluster, store: store, mirror: mirror,
            status: { try await cluster.status() },
            waits: waits, clock: clock.service, isHostBusy: { true })
        let nodes = NodeBricks(own: try BrickClient(path: directory + "/nobody"), local: local)
        let session = Session(store: store, mirror: mirror, log: log, timeout: .untilTheTestEnds)
        let services = Services(
            session: session,
            runner: TransactionRunner(
                store: store, mirror: mirror, session: session, bricks: steps ?? NoSteps(),
                events: recorder, log: log),
            jobs: JobController(
                store: store, mirror: mirror, session: session, events: recorder,
                convergence: convergence,
                unreachable: { await local.unreachable(of: $0) }, log: log),
            audit: AuditLog(
                jobs: JobPresenter(store: store, mirror: mirror, cluster: ClusterReader(mirror)),
                gates: gates, log: log))
        let routes = try Self.routes(
            ClusterAccess(
                local: local, reader: ClusterReader(mirror), session: session, gates: gates),
            events, nodes, services, directory, log, programs,
            features.isEmpty ? [] : BuiltInControl.parts + features)
        let authorizer = Authorizer(
            adminGroup: "no-such-group", mirror: mirror, scrapers: [try Subnet("198.51.100.0/24")]
        ) { secret }
        let fixture = RESTFixture(
            store: store, cluster: cluster, mirror: mirror, nodes: nodes, clock: clock,
            services: services, routes: routes.listed.map(\.description),
            credentials: routes.credentials,
            responder: Responder(
                router: APIRouter(routes: routes).responder(), authorizer: authorizer,
                mirror: mirror, log: log))
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await mirror.run() }
            group.addTask { try await events.run() }
            group.addTask { try await services.session.run() }
            if steps != nil {
                group.addTask { try await services.runner.run() }
                group.addTask { try await services.jobs.run() }
            }
            _ = try await mirror.wait(for: written.revision, timeout: .untilTheTestEnds)
            // After this point there are no background writes.
            _ = try await services.session.require()
            _ = try await mirror.wait(for: store.revision, timeout: .untilTheTestEnds)
            try await body(fixture)
            group.cancelAll()
            while let result = await group.nextResult() { _ = result }
        }
    }

    private static func routes(
        _ cluster: ClusterAccess, _ events: EventLog, _ nodes: NodeBricks, _ services: Services,
        _ directory: String, _ log: Logger, _ programs: [LocalDaemon], _ features: [ControlPart]
    ) throws -> Routes {
        // It is never run, so it stays the built-in table.
        let table = InstalledOptionTable(
            directory: directory, cache: TableCache(path: directory + "/tables"),
            owned: OwnedOptions(features.map(\.feature)), log: log)
        let transactions = VolumeTransactions(
            cluster: cluster, runner: services.runner, jobs: services.jobs)
        return Routes(
            core: FeatureCore(features, transactions, tables: table, nodes: nodes),
            pmap: try PmapClient(path: directory + "/nobody"), events: events,
            audit: services.audit,
            ledger: LedgerCopy(file: directory + "/ledger", mirror: cluster.mirror, log: log),
            programs: programs,
            metrics: MetricsRoute(cluster: cluster, directory: directory, programs: SocketClient()),
            plugins: Plugins(
                file: directory + "/plugins", directory: directory, programs: SocketClient()))
    }

    private struct NoSteps: StepTarget {
        func isAway(_: PeerID) async -> Bool { false }

        func run(_ command: StepCommand, on peer: PeerID) async throws {
            throw GD2Error(.unavailable, "no gd2-brickd here")
        }
    }

    /// Sends a request, by default as root over `rest.sock`.
    func send(
        _ method: HTTPRequest.Method, _ path: String, body: String = "",
        headers: HTTPFields = [:], origin: Caller.Origin = .local(uid: 0, gid: 0)
    ) async throws -> Answer {
        let head = HTTPRequest(
            method: method, scheme: "http", authority: "n1", path: path, headerFields: headers)
        let request = Request(head: head, body: RequestBody(buffer: ByteBuffer(string: body)))
        let response = await responder.respond(to: request, from: Caller(origin: origin))
        let collector = BodyCollector()
        try await response.body.write(collector)
        return Answer(
            status: response.status.code, headers: response.headers,
            body: Data(collector.collected.readableBytesView))
    }
}
