import BrickAPI
package import Daemon
package import Feature
import PmapAPI
package import ServiceLifecycle
import StoreAPI
import StoreMirror
package import StoreSchema
import Transaction
import XlatorTables

/// Everything in gd2-rest except HTTP: the handlers of the routes, and the services behind them.
package struct ControlPlane {
    package let routes: Routes
    package let https: HTTPSNode
    package let services: [any Service]

    package init(
        _ context: DaemonContext<RESTConfiguration>, _ build: SuiteBuild, features: [ControlPart],
        programs: any LocalPrograms
    ) throws {
        let (configuration, features) = (context.configuration, BuiltInControl.parts + features)
        let client = try StoreClient(
            path: configuration.storeSocket,
            caller: CallerBuild(program: "gd2-rest", report: build.report))
        let mirror = StoreMirror(
            store: client,
            prefixes: { keys in
                [
                    keys.peers, keys.volumes, keys.reported, keys.clusterOptions, keys.networks,
                    keys.optionGroups, keys.alive, keys.transactions, keys.sessions, keys.jobs,
                    keys.secrets(reader: "gd2-rest"), keys.schemaVersion, keys.builds, keys.users,
                    keys.volumeSecret,
                    keys.tracing, keys.certificateState, keys.webSessions,
                ]
            }, stateFile: configuration.stateDirectory + "/view", log: context.log)
        let gates = FeatureGates(store: client, build: build)
        https = HTTPSNode(
            store: client, mirror: mirror, gates: gates,
            files: HTTPSFiles(directory: configuration.stateDirectory))
        let store = TracedStore(store: client)
        let recorder = EventRecorder(mirror: mirror, gates: gates)
        let events = EventLog(
            store: client, file: configuration.stateDirectory + "/events", log: context.log)
        let bricks = try BrickClient(path: configuration.brickdSocket)
        let pmap = try PmapClient(path: configuration.pmapSocket)
        let local = LocalStore(
            calls: ClusterClient(client), store: store, mirror: mirror,
            status: { try await client.status() },
            names: PeerNames { await ClusterClient(client).lookup($0) })
        let nodes = NodeBricks(own: bricks, local: local)
        let session = Session(store: store, mirror: mirror, log: context.log)
        let runner = TransactionRunner(
            store: store, mirror: mirror, session: session,
            bricks: nodes, events: recorder, log: context.log)
        let jobs = JobController(
            store: store, mirror: mirror, session: session, events: recorder,
            convergence: .seconds(configuration.convergenceSeconds),
            unreachable: { await local.unreachable(of: $0) }, log: context.log)
        context.onDump("view") { mirror.view.summary }
        context.onDump("jobs") {
            jobs.reader.records(mirror.view).filter { !$0.state.hasEnded }.map {
                "\($0.id) \($0.operation) \($0.object)"
            }
        }
        let table = InstalledOptionTable(
            directory: configuration.xlatorFolder,
            cache: TableCache(path: configuration.stateDirectory + "/xlators"),
            owned: OwnedOptions(features.map(\.feature)), log: context.log)
        let cluster = ClusterAccess(
            local: local, reader: ClusterReader(mirror), session: session, gates: gates)
        let audit = AuditLog(
            jobs: JobPresenter(store: client, mirror: mirror, cluster: cluster.reader),
            gates: gates,
            log: context.log)
        let core = FeatureCore(
            features, VolumeTransactions(cluster: cluster, runner: runner, jobs: jobs),
            tables: table, nodes: nodes)
        routes = Routes(
            core: core, pmap: pmap, events: events, audit: audit,
            ledger: LedgerCopy(
                file: configuration.stateDirectory + "/ledger", mirror: mirror, log: context.log),
            programs: [
                LocalDaemon(name: "gd2-pmap") { try await pmap.ping(timeout: $0) },
                LocalDaemon(name: "gd2-brickd") { try await bricks.ping(timeout: $0) },
            ],
            metrics: MetricsRoute(
                cluster: cluster, directory: configuration.metricsFolder, programs: programs),
            plugins: Plugins(
                file: configuration.stateDirectory + "/plugins",
                directory: configuration.pluginFolder,
                programs: programs))
        let reconcilers =
            features.flatMap(\.reconcilers) + [
                RollingRestarts(core: core, log: context.log).reconciler,
                TheftResponse(inventory: routes.credentials).reconciler,
                VolumeSecretRotation(cluster: cluster, directory: configuration.stateDirectory)
                    .reconciler,
                TaskJobs(core: core).reconciler, routes.healthWatcher.reconciler,
            ]
        services = [
            client, bricks, pmap, mirror, events, audit, session, runner, jobs, table,
            routes.ledger,
            TraceExporter(store: client, program: "gd2-rest", log: context.log),
            WebhookSender(
                events: events, store: client, session: session, calls: local.calls,
                log: context.log),
            BackgroundTasks(reconcilers, core: core, context),
        ]
    }
}
