import BrickAPI
public import Daemon
public import Feature
import FoundationEssentials
import Hummingbird
import Networks
import PmapAPI
public import ServiceLifecycle
import StoreAPI
import StoreMirror
public import StoreSchema
import Transaction
import XlatorTables

/// gd2-rest: the REST API, transactions, and changes of what is desired.
public enum RESTDaemon {
    public static func services(
        _ context: DaemonContext<RESTConfiguration>, _ build: SuiteBuild, features: [Feature]
    ) throws -> [any Service] {
        let configuration = context.configuration
        try FileManager.default.createDirectory(
            atPath: configuration.stateDirectory, withIntermediateDirectories: true)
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
                    keys.tracing, keys.certificateState,
                ]
            }, stateFile: configuration.stateDirectory + "/view", log: context.log)
        let gates = FeatureGates(store: client, build: build)
        let store = RecordingStore(
            store: client, mirror: mirror, gates: gates, features: features)
        let events = EventLog(
            store: client, file: configuration.stateDirectory + "/events", log: context.log)
        let bricks = try BrickClient(path: configuration.brickdSocket)
        let pmap = try PmapClient(path: configuration.pmapSocket)
        let local = LocalStore(
            calls: ClusterClient(client), store: store, mirror: mirror,
            status: { try await client.status() })
        let nodes = NodeBricks(own: bricks, local: local)
        let session = Session(store: store, mirror: mirror, log: context.log)
        let runner = TransactionRunner(
            store: store, mirror: mirror, session: session,
            bricks: nodes, log: context.log)
        let jobs = JobKeeper(
            store: store, mirror: mirror, session: session,
            convergence: .seconds(configuration.convergenceSeconds),
            silent: { await local.silent(of: $0) }, log: context.log)
        context.onDump("view") { mirror.view.summary }
        context.onDump("jobs") {
            jobs.reader.records(mirror.view).filter { !$0.state.hasEnded }.map {
                "\($0.id) \($0.operation) \($0.object)"
            }
        }
        let table = InstalledOptionTable(
            folder: configuration.xlatorFolder,
            cache: TableCache(path: configuration.stateDirectory + "/xlators"),
            owned: OwnedOptions(features), log: context.log)
        let cluster = ClusterReader(mirror)
        let audit = AuditLog(
            jobs: JobShapes(store: client, mirror: mirror, cluster: cluster), gates: gates,
            log: context.log)
        let routes = Routes(
            volumes: VolumeChanges(
                store: store, mirror: mirror, local: local, cluster: cluster, session: session,
                runner: runner, options: table, jobs: jobs,
                gates: gates),
            options: OptionChanges(
                store: store, mirror: mirror, local: local, cluster: cluster, tables: table),
            bricks: nodes, pmap: pmap, features: features, events: events, audit: audit,
            programs: [
                OwnProgram(name: "gd2-pmap") { try await pmap.ping() },
                OwnProgram(name: "gd2-brickd") { try await bricks.ping() },
            ], metricsFolder: configuration.metricsFolder,
            plugins: Plugins(
                file: configuration.stateDirectory + "/plugins", folder: configuration.pluginFolder)
        )
        let authorizer = Authorizer(
            adminGroup: configuration.adminGroup, mirror: mirror,
            scrapers: try configuration.metricsAllow.map(Subnet.init)
        ) {
            let view = mirror.view
            return view.identity.flatMap { view.values[$0.keys.restTokenSecret]?.value }
        }
        let responder = Responder(
            router: routes.router().buildResponder(), authorizer: authorizer, mirror: mirror,
            log: context.log)
        let tls = try TLSKeeper(configuration, log: context.log)
        context.onReload { tls.reload($0) }
        let server = HTTPServer(
            listener: try context.listener(
                "rest", or: .unix(path: configuration.restSocket, mode: 0o666)),
            handover: DescriptorReceiver(
                listening: try context.listener(
                    "handover", or: .unixSequential(path: configuration.handoverSocket, mode: 0o660)
                )),
            responder: responder, tls: tls, log: context.log)
        let restarts = RollingRestarts(
            volumes: routes.core.volumes, nodes: nodes, check: routes.checkRemoval,
            log: context.log)
        let reconcilers =
            features.flatMap(\.reconcilers)
            + [restarts.reconciler, TaskJobs(features: features, core: routes.core).reconciler]
        return [
            client, bricks, pmap, mirror, events, audit, session, runner, jobs, table,
            TraceExporter(store: client, program: "gd2-rest", log: context.log),
            WebhookSender(
                events: events, store: client, session: session, calls: local.calls,
                log: context.log),
            BackgroundTasks(reconcilers, core: routes.core, context),
            tls,
            TokenFile(
                path: configuration.stateDirectory + "/auth", adminGroup: configuration.adminGroup,
                mirror: mirror, log: context.log), server,
        ]
    }
}
