import BrickAPI
public import Daemon
import Feature
import FeatureModel
import FeatureNode
import FoundationEssentials
import Glibc
import GlusterModel
import LocalGRPC
import Logging
import NIOCore
import Networks
import Processes
public import ServiceLifecycle
import StoreAPI
import StoreMirror
public import StoreSchema

/// gd2-brickd prepares bricks, supervises bricks and self-heal daemons, and reports their state.
public enum BrickDaemon {
    /// The root capabilities that the daemon keeps, to access brick directories of any owner, use
    /// trusted extended attributes and signal bricks.
    public static let capabilities = [
        "cap_chown", "cap_dac_override", "cap_dac_read_search", "cap_fowner", "cap_kill",
        "cap_sys_admin", "cap_sys_ptrace", "cap_sys_resource",
    ]

    /// Must be called once, before any blocking call.
    public static func sizeThreadPool() {
        NIOSingletons.blockingPoolThreadCountSuggestion = Limits.diskThreads
    }

    public static func services(
        _ context: DaemonContext<BrickConfiguration>, _ build: SuiteBuild
    ) async throws -> [any Service] {
        let configuration = context.configuration
        try makeDirectories(configuration)
        let store = try StoreClient(
            path: configuration.storeSocket,
            caller: CallerBuild(program: "gd2-brickd", report: build.report))
        let applied = AppliedView()
        let mirror = StoreMirror(
            store: store,
            prefixes: {
                [
                    $0.peers, $0.volumes, $0.reported, $0.clusterOptions, $0.networks,
                    $0.certificateState, $0.transactions, $0.schemaVersion,
                ]
            },
            stateFile: configuration.stateDirectory + "/view", log: context.log,
            // After a restore, the saved view is the only record of the newer topologies until
            // `FormerVolumes` has compared the two.
            maySave: applied.hasEpoch)
        let metrics = BrickMetrics()
        context.onScrape { metrics.scrape() }
        context.onDump("view") { applied.summary(of: mirror.view) }
        let cluster = ClusterReader(mirror, readsReports: false)
        // Create this before the mirror starts and replaces the view that it loaded from disk.
        let former = FormerVolumes(
            directory: configuration.stateDirectory + "/former", last: cluster.current,
            log: context.log)
        let supervising = Supervising(
            store: store, mirror: mirror, cluster: cluster, former: former,
            configuration: configuration, metrics: metrics, build: build,
            incarnation: context.incarnation, log: context.log, context: context, applied: applied,
            listener: try context.listener(
                "brickd", or: .unix(path: configuration.brickdSocket, mode: 0o660)))
        return [
            store, mirror, TraceExporter(store: store, program: "gd2-brickd", log: context.log),
            supervising,
        ]
    }

    private static func makeDirectories(_ configuration: BrickConfiguration) throws {
        for path in [
            configuration.stateDirectory, configuration.runDirectory,
            configuration.logDirectory + "/bricks", configuration.glusterDirectory + "/vols",
        ] {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
        }
    }
}

/// Runs the services that need this node's peer ID, which comes from the first view of the store.
private struct Supervising: Service {
    let store: StoreClient
    let mirror: StoreMirror
    let cluster: ClusterReader
    let former: FormerVolumes
    let configuration: BrickConfiguration
    let metrics: BrickMetrics
    let build: SuiteBuild
    let incarnation: IncarnationID
    let log: Logger
    let context: DaemonContext<BrickConfiguration>
    let applied: AppliedView
    let listener: Int32

    func run() async throws {
        // A node without a view has no bricks, so waiting here delays nothing.
        let identity = await cancelWhenGracefulShutdown {
            var found: StoreIdentity?
            for await view in mirror.changes() {
                found = view.identity
                if found != nil { break }
            }
            return found
        }
        if let identity { await supervise(identity) }
    }

    private func supervise(_ identity: StoreIdentity) async {
        let command = ProcessCommand(configuration: configuration, peer: identity.peer)
        // If only the daemon restarted, the bricks are already running.
        let isFirst = command.running().isEmpty
        let supervisor = Supervisor(
            host: MachineHost(
                command: command, launcher: launcher,
                announcer: BrickAnnouncer(command: command, launcher: launcher, mirror: mirror)),
            command: command,
            plan: ProcessPlan(peer: identity.peer, daemons: Features.all.flatMap(\.daemons)),
            incarnation: incarnation, log: log,
            finishedTasks: FinishedTasks(path: configuration.stateDirectory + "/tasks.json"),
            openFiles: openFiles)
        context.onDump("processes") {
            await supervisor.slots.all.map { "\($0.key) \($0.value.report)" }
        }
        let reporter = Reporter(
            store: store, mirror: mirror, supervisor: supervisor,
            gates: FeatureGates(store: store, build: build), log: log)
        let removals = TrashQueue(directory: configuration.stateDirectory + "/removals", log: log)
        let checks = BrickChecks(cluster: cluster)
        let node = LocalNode(
            peer: identity.peer, supervisor: supervisor, store: store,
            gates: FeatureGates(store: store, build: build))
        let authority = GlusterAuthority(store: store)
        let certificate = NodeCertificate(
            authority: authority, directory: configuration.stateDirectory + "/tls", log: log)
        let firewall = FirewallController(
            supervisor: supervisor, node: node,
            file: configuration.stateDirectory + "/firewall.json",
            hook: configuration.firewallHook, log: log)
        let labels = LabelWriter { await supervisor.cluster }
        let tasks = BackgroundTasks(
            node: node, certificate: certificate, firewall: firewall, labels: labels,
            restSocket: configuration.restTasksSocket, log: log)
        let storage = DeviceStorage.shared
        let trash = BrickTrash(former: former, storage: storage)
        let steps = StepRunner(
            store: store, mirror: mirror,
            actions: NodePart.all.flatMap(\.steps) + [
                WithSpaces(action: PrepareBricks(checks: checks), trash: trash),
                WithSpaces(action: PrepareReplacement(checks: checks), trash: trash),
                GrowBricks(storage: storage),
                AttachBricks(former: former, storage: storage),
                FindBrick(checks: checks),
                ResetBrick(
                    checks: checks,
                    waitForEnd: { try await supervisor.waitForEnd(of: $0, in: $1) }),
                RemoveBricks(
                    waitForEnd: { try await supervisor.waitForEnd(of: $0, in: $1) },
                    remove: removals.remove, log: log, trash: trash),
            ], node: node,
            fences: Fences(path: configuration.stateDirectory + "/fences.json"), former: former,
            storedBricks: { [cluster] in
                cluster.current.volumes[$0]?.topology.allBricks.map(\.id) ?? []
            },
            log: log)
        let pendingCleanups = PendingCleanups(store: store, mirror: mirror, steps: steps, log: log)
        let servers = ServerCount(supervisor: supervisor) { [store] in
            try? await ClusterClient(store).peers()
        }
        let observers = VolumeObservers(all: NodePart.all.compactMap(\.observer), node: node)
        let fences = LiftedFences(store: store, log: log)
        let volfiles = VolfileCheck(
            supervisor: supervisor, pmap: PmapCall(socket: configuration.localSocket))
        var handlers = NodePart.all.flatMap(\.handlers) + tasks.handlers + former.handlers(trash)
        let host = HostHandlers(
            cluster: ClusterClient(store), directory: context.configurationDirectory)
        handlers += host.all + LabelSearch(cluster: cluster, former: former).handlers
        handlers += BrickHandlers(supervisor: supervisor).all + [VitalsHandler(supervisor).handler]
        handlers += CounterHandlers(supervisor: supervisor).all
        handlers += [
            ClientCertificates.handler(authority), NeededPorts.handler(supervisor),
            volfiles.handler, certificate.handler,
            SecretSwitch(supervisor: supervisor, pmap: PmapCall(socket: configuration.localSocket))
                .handler,
        ]
        let gateway = self.gateway(of: supervisor, steps, checks, node, handlers)
        await withDiscardingTaskGroup { group in
            group.addTask { try? await gateway.run() }
            group.addTask { try? await removals.run() }
            group.addTask { try? await pendingCleanups.run() }
            group.addTask { try? await fences.run() }
            group.addTask {
                await cancelWhenGracefulShutdown {
                    await withDiscardingTaskGroup { group in
                        group.addTask { await supervisor.run() }
                        group.addTask { try? await reporter.run() }
                        group.addTask { await tasks.run() }
                        group.addTask { await labels.run() }
                        group.addTask { await observers.run() }
                        group.addTask { try? await firewall.run() }
                        group.addTask { try? await servers.run() }
                        group.addTask {
                            try? await metrics.run(on: node) {
                                await Array(supervisor.cluster.volumes.values)
                            }
                        }
                        let store = store
                        let permit = BrickPermit(
                            ask: { try await store.identity() }, log: log)
                        if isFirst {
                            await permit.wait()
                            await waitForView(cluster.current)
                        }
                        var decoder = cluster.decoder
                        var unreadable: [String] = []
                        var trusted: CertificateState?
                        var isFirstView = true
                        for await view in mirror.changes() {
                            let state = decoder.state(of: view)
                            let lost = await former.see(
                                state, changed: isFirstView ? nil : decoder.changed,
                                cleanups: { PendingCleanups.of(identity.peer, in: view) },
                                persist: { mirror.persist(view) })
                            isFirstView = false
                            logUnreadable(state.unreadable, unlike: &unreadable)
                            await observers.show(state, changed: decoder.changed)
                            await supervisor.update(
                                state, changed: decoder.changed, outdated: lost,
                                namesakes: former.namesakes)
                            labels.see(state, changed: decoder.changed)
                            if state.networks.hasTLS, trusted != state.certificates {
                                trusted = state.certificates
                                group.addTask { await certificate.keep(state) }
                            }
                            pendingCleanups.see(view)
                            fences.see(view, state)
                            applied.record(view)
                            if let peer = view.identity?.peer, peer != identity.peer {
                                restart(as: peer)
                                break
                            }
                        }
                        group.cancelAll()
                    }
                }
            }
        }
    }

    /// The services use the peer ID of the first view, which changes if gd2-store's state is
    /// erased. A graceful shutdown saves the new view, and the service manager restarts the daemon.
    private func restart(as peer: PeerID) {
        log.notice("peer ID changed; restarting", metadata: ["peer.id": "\(peer)"])
        kill(getpid(), SIGTERM)
    }

    private func logUnreadable(_ keys: [String], unlike known: inout [String]) {
        defer { known = keys }
        let new = keys.filter { !known.contains($0) }
        guard !new.isEmpty else { return }
        log.error(
            "failed to decode store records",
            metadata: ["keys": "\(new.prefix(Limits.keysNamed).joined(separator: " "))"])
    }

    /// Waits for a current view if bricks may have been replaced, to avoid starting former bricks.
    private func waitForView(_ known: ClusterState) async {
        guard known.mayHaveMovedBricks else { return }
        _ = try? await mirror.first(timeout: Limits.viewAtBoot) { $0.freshness == .current }
    }

    private func gateway(
        of supervisor: Supervisor, _ steps: StepRunner, _ checks: BrickChecks,
        _ node: LocalNode, _ handlers: [NodeHandler]
    ) -> LocalServer {
        let names = CallerTable.shipped.merging(configuration.callers) { _, own in own }
        return LocalServer(
            listening: listener, callers: CallerTable(names: names, self: geteuid()),
            interceptors: [OffLoopInterceptor([Gd2_Brick_V1_BrickDaemon.descriptor])],
            services: [
                BrickGateway(
                    supervisor: supervisor, steps: steps, checks: checks, mirror: mirror,
                    incarnation: incarnation,
                    handlers: NodeHandlers(handlers, tools: node) { mirror.view.identity?.peer })
            ], log: log)
    }

    /// The open file limit of bricks. systemd's is ample, but detached bricks inherit this
    /// process's limit.
    private var openFiles: Int {
        var files = rlimit()
        getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &files)
        return launcher is DetachedLauncher ? Int(clamping: files.rlim_max) : .max
    }

    private var launcher: any ProcessLauncher {
        switch configuration.processManager {
        case "systemd": SystemdLauncher()
        case "detached": DetachedLauncher()
        default: SystemdLauncher.isAvailable ? SystemdLauncher() : DetachedLauncher()
        }
    }
}
