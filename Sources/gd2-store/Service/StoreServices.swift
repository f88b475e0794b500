import Daemon
import EtcdAPI
import GRPCCore
import Glibc
import GlusterModel
import LocalGRPC
import Logging
import Membership
import NIOCore
import ServiceLifecycle
import StoreAPI
import StoreMirror
import StoreSchema

/// Wires gd2-store's services.
struct StoreServices {
    let upstream: Upstream
    private let context: DaemonContext<StoreConfiguration>
    private let configuration: StoreConfiguration
    private let local: EtcdCertificates
    private let connections: NodeConnections
    private let newAddresses: NewAddresses
    private let node: NodeParts
    private let exit: ClusterExit
    private let pairing = Pairing()
    private let invitations = Invitations()
    private let callers: NodeCallers
    private let etcd: EtcdConnection
    private let external: ExternalEtcd?
    private let watch: StoreWatch
    private let store: UpstreamStore
    private let leadership = Leadership()
    let liveness: Liveness
    private let observer: MemberObserver
    private let holders: KeyHolders
    private let authorities: CARotationController
    private let bricks: LocalClient
    let mirror: StoreMirror
    private let snapshots: SnapshotDirectory
    private let programs: LocalPrograms

    private var state: StoreState { node.state }
    var peers: PeerDirectory { node.peers }

    init(
        context: DaemonContext<StoreConfiguration>, identity: NodeIdentity,
        certificates: (local: EtcdCertificates, own: ClusterCertificates), role: MemberRole,
        build: SuiteBuild
    ) throws {
        self.context = context
        configuration = context.configuration
        let (own, log, directory) = (certificates.own, context.log, configuration.stateDirectory)
        local = certificates.local
        snapshots = SnapshotDirectory(stateDirectory: directory)
        programs = LocalPrograms(isWitness: configuration.witness)
        bricks = try LocalClient(path: configuration.brickdSocket)

        let state = StoreState(
            identity: identity, speaksToExternalEtcd: configuration.isExternal)
        let peers = PeerDirectory(
            own: identity.peer, cluster: identity.cluster,
            voters: KnownVoters.load(directory, cluster: identity.cluster))
        let newAddresses = NewAddresses(stateDirectory: directory, peers: peers)
        self.newAddresses = newAddresses
        connections = NodeConnections(
            certificates: own, pace: { peers.pace },
            back: { newAddresses.address(of: $0) ?? peers.backAddress(of: $0) },
            isOffline: { peers.isCurrent && peers.checkIns[$0] == nil && !peers.isMember($0) })
        let restart = Restarter(log: log)
        let schema = SchemaGuard(build: build, isWitness: configuration.witness, log: log)
        let claim = IdentityController(
            run: "\(context.incarnation)", configuration: configuration, identity: identity,
            certificates: own, peers: peers, restart: restart, log: log)
        node = NodeParts(
            configuration: configuration, state: state, peers: peers, certificates: own,
            role: role, schema: schema, claim: claim, nodes: connections, restart: restart,
            log: log)
        exit = ClusterExit(
            state: state, peers: peers, role: role, restart: restart, stateDirectory: directory,
            log: log)
        callers = NodeCallers(
            certificates: own, peers: peers, pairing: pairing, invitations: invitations,
            isOpen: configuration.openJoin, probeToken: node.probeToken)

        etcd = try EtcdConnection(
            address: configuration.etcdClient, certificates: local, gate: role.dialing)
        let external = try ExternalEtcd(configuration, state: state, role: role, log: log)
        self.external = external
        upstream = Upstream(
            RouteConnections(own: etcd, external: external, others: connections) { peers.pace },
            peers: peers, store: state, log: log
        ) {
            if external != nil { return true }
            return await role.record?.member != nil
        }
        let source = StoreSource(upstream: upstream, state: state)
        watch = StoreWatch(source: source, shared: SharedWatch(source: source))
        store = UpstreamStore(upstream: upstream, state: state, following: watch, schema: schema)
        mirror = StoreMirror(
            store: store, prefixes: { [$0.peers, $0.prefix + "cluster/", $0.networks, $0.alive] },
            stateFile: directory + "/view", log: log)

        let epochs = EpochFollower(
            state: state, peers: peers, role: role, stateDirectory: directory, log: log)
        liveness = Liveness(
            state: state, peers: peers, nodes: connections, leadership: leadership,
            followers: ProbeFollowers(claim: claim, epochs: epochs, exit: exit), log: log)
        observer = MemberObserver(peers: peers, liveness: liveness)
        holders = KeyHolders(
            state: state, peers: peers, certificates: own, schema: schema, store: store)
        authorities = CARotationController(
            node: node, engine: etcd, store: store, liveness: liveness, leadership: leadership,
            callers: callers,
            revocation: RevocationController(
                node: node, store: store, liveness: liveness, leadership: leadership,
                holders: holders))
    }

    // MARK: Startup

    /// Returns why this machine may not use its peer ID, or nil if it may.
    func refusal() async throws -> String? {
        peers.update(mirror.view)
        switch await node.claim.atStart(isMember: await node.role.record?.member != nil) {
        case .serve: return nil
        case .serveAgain:
            try await node.role.discard()
            return nil
        case .refuse(let text): return text
        }
    }

    /// Stops etcd and returns a server that only reports `refusal` to local callers.
    func refusing(_ refusal: String) async throws -> [any Service] {
        await EtcdLifecycle(stateDirectory: configuration.stateDirectory).end()
        state.status.message = refusal
        return [try localServer([RefusalInterceptor(refusal: refusal)])]
    }

    /// `hasOwnData` is true if the local etcd has or had data. With an external etcd, it stays true
    /// until the store is known to have moved.
    func all(hasOwnData: Bool) throws -> [any Service] {
        // A build that may not access the store must still report itself there.
        let unguarded = UpstreamStore(upstream: upstream, state: state, following: watch)
        let schema = SchemaController(
            state: state, peers: peers, schema: node.schema, store: unguarded,
            file: SchemaFile(stateDirectory: configuration.stateDirectory)
        ) { [external, leadership, upstream] in
            // No node leads an external etcd, and upgrading the schema twice is harmless.
            external == nil ? leadership.leads : upstream.answersDirectly
        }
        var first = storeControllers(hasOwnData)
        first.append(
            DaemonEventListener(node: node, store: store, listens: configuration.glusterEvents))
        let load = LoadMonitor(
            upstream: upstream, peers: peers, mirror: mirror, key: state.keys.alive(peers.own),
            log: context.log)
        let checkIns = HeldCheckIns(
            store: unguarded, keys: state.keys, view: { [mirror] in mirror.view },
            renew: unguarded.renew, log: context.log, isOverloaded: { load.isOverloaded })
        return try first + [
            connections, upstream, watch.shared, bricks, mirror, schema,
            PeerFollower(mirror: mirror, peers: peers, changes: state.changes, log: context.log),
            liveness, authorities,
            localServer([SchemaInterceptor(schema: node.schema)]), checkIns, load,
            nodeServer(checkIns, load), node.restart,
            CertificateController(
                local: local, cluster: node.certificates, peers: peers, nodes: connections,
                restart: node.restart, log: context.log),
            ClusterController(
                etcd: upstream, state: state, peers: peers, configuration: configuration,
                schema: schema, claim: node.claim, newAddresses: newAddresses,
                quorum: { [quorum, external] in external?.problem ?? quorum.text },
                log: context.log),
        ]
    }

    // MARK: The store

    private var quorum: Quorum { Quorum(state: state, peers: peers, liveness: liveness) }

    /// The services that maintain the local or external etcd.
    private func storeControllers(_ hasOwnData: Bool) -> [any Service] {
        let role = node.role
        if let external {
            let own: [any Service] = hasOwnData ? [etcd] : []
            return own + external.endpoints.map(\.connection) + [
                ExternalEtcdController(
                    node: node, etcd: external, upstream: upstream, liveness: liveness,
                    store: store,
                    removal: PeerRemoval(
                        node: node, liveness: liveness, store: store, holders: holders))
            ]
        }
        return [
            etcd,
            MembershipController(
                node: node, engine: etcd, liveness: liveness, store: store,
                leadership: leadership, observer: observer, holders: holders),
            MemberDataController(role: role, state: state, etcd: etcd, log: context.log) {
                [upstream] in upstream.answers && !upstream.answersDirectly
            },
            SnapshotController(
                everyHours: configuration.snapshotHours, state: state, peers: peers, role: role,
                etcd: etcd, directory: snapshots, log: context.log),
            SpaceController(
                etcd: etcd, state: state, quotaBytes: configuration.etcdQuotaBytes,
                log: context.log
            ) { await role.record?.member != nil },
        ]
    }

    // MARK: Servers

    private var joins: Joins { Joins(node: node, store: store) }
    private var acceptance: JoinAcceptance {
        JoinAcceptance(node: node, store: store, invitations: invitations)
    }
    private var recovery: Recovery {
        Recovery(
            node: node, quorum: quorum, directory: snapshots,
            etcd: EtcdLifecycle(stateDirectory: configuration.stateDirectory),
            adoption: ClusterAdoption(
                configuration: configuration,
                checkEmpty: { [joins] in try await joins.checkEmpty() }),
            storeAnswers: { [upstream] in upstream.answers })
    }
    private var relay: BrickRelay {
        BrickRelay(local: bricks, peers: peers, connections: connections)
    }
    private var report: OwnReport {
        OwnReport(
            node: node, etcd: etcd, leadership: leadership, snapshots: snapshots, local: local,
            programs: programs)
    }

    private func localServer(_ interceptors: [any ServerInterceptor]) throws -> LocalServer {
        let access = Access.local(AccessTable(keys: state.keys, peer: peers.own))
        let names = CallerTable.shipped.merging(configuration.callers) { _, own in own }
        return LocalServer(
            listening: try context.listener(
                "store", or: .unix(path: configuration.storeSocket, mode: 0o660)),
            callers: CallerTable(names: names, self: geteuid()),
            interceptors: interceptors + [OffLoopInterceptor([Gd2_Store_V1_Cluster.descriptor])],
            services: [
                KVGateway(etcd: upstream, access: access),
                WatchGateway(etcd: upstream, access: access),
                LeaseGateway(etcd: upstream, access: access),
                StoreGateway(
                    watch: watch, access: access, state: state, schema: node.schema,
                    programs: programs,
                    isPassing: { [role = node.role, quorum] in
                        if await role.isStartingOver { return true }
                        return quorum.isElecting
                    }),
                clusterGateway, Renumbering.service(node),
                RenumberCall.formerAddress.service(for: ["admin", "gd2-rest"]) { [node] _ in
                    await node.formerAddress()
                },
                SnapshotVolume.method.service(for: ["admin", "gd2-rest"]) { [recovery] name in
                    try await recovery.volumes(in: name)
                },
                HostLookup.method.service(for: ["admin", "gd2-rest"]) {
                    await HostLookup.system($0)
                },
            ], log: context.log)
    }

    private var clusterGateway: ClusterGateway {
        let tokens = JoinTokens(
            node: node, store: store, upstream: upstream, joins: joins, pairing: pairing)
        return ClusterGateway(
            node: node, liveness: liveness,
            changes: PeerChanges(
                node: node, store: store, acceptance: acceptance, tokens: tokens,
                liveness: liveness, observer: observer, holders: holders),
            tokens: tokens, joins: joins, etcd: etcd,
            reports: NodeReports(
                peers: peers, nodes: connections, liveness: liveness, own: report),
            external: external, snapshots: snapshots,
            recovery: recovery,
            authorities: AuthorityChanges(node: node, store: store, controller: authorities),
            bricks: relay, senderSocket: configuration.senderSocket)
    }

    private func nodeServer(_ checkIns: HeldCheckIns, _ load: LoadMonitor) throws -> NodeServer {
        let feed = WatchFeed(
            watch: watch, state: state, peers: peers, reloads: ReloadQueue { load.isOverloaded },
            isBusy: { load.isBusy })
        let access = Access.peers(state.keys, writes: feed.hurry)
        let route: any StoreRoute = external == nil ? etcd : DirectRoute(upstream: upstream)
        let reads = SharedReads(
            keys: state.keys, isEnabled: { [peers] in peers.pace.isLarge },
            txn: {
                [peers] request in
                let options = LocalClient.options(timeout: peers.pace.slowVoter, wait: false)
                return try await route.calling { try await route.kv.txn(request, options: options) }
            })
        let bounds = ConnectionBounds(peers: peers, log: context.log)
        var recovery = clusterGateway.recovery
        recovery.quorum.hasMoved = true
        let renumbered = RenumberedNode(node: node, addresses: newAddresses, recovery: recovery) {
            [upstream] in await upstream.answersNow
        }
        return NodeServer(
            listening: try context.listener(
                "node", or: .tcp(host: configuration.nodeHost, port: configuration.nodePort)),
            security: NodeTLS.server(node.certificates, callers: callers), bounds: bounds,
            interceptor: NodeCallerInterceptor(callers: callers, peers: peers),
            services: [
                // A voter serves other nodes only from its own etcd, so a call is relayed at most
                // once.
                KVGateway(etcd: route, access: access, reads: reads),
                WatchGateway(etcd: route, access: access, feed: feed),
                LeaseGateway(etcd: route, access: access, checkIns: checkIns),
                renumbered.service,
                NodeGateway(
                    node: node, etcd: etcd, liveness: liveness,
                    answersDirectly: { [upstream] in upstream.answersDirectly },
                    joins: joins, acceptance: acceptance, pairing: pairing, exit: exit,
                    bricks: relay, own: report, bounds: bounds),
            ], log: context.log)
    }
}

/// Keeps the directory of peers up to date with the mirror.
private struct PeerFollower: Service {
    let mirror: StoreMirror
    let peers: PeerDirectory
    let changes: ChangeSignal
    let log: Logger

    func run() async throws {
        await cancelWhenGracefulShutdown {
            var logged = logInvalidValues(except: [:])
            for await view in mirror.views() {
                let isChanged = peers.update(view)
                if isChanged { logged = logInvalidValues(except: logged) }
                if isChanged || !peers.pace.isLarge { changes.happened() }
            }
        }
    }

    /// Returns the invalid values of all peers, and logs those that are new.
    private func logInvalidValues(except logged: [PeerID: [String]]) -> [PeerID: [String]] {
        let invalid = peers.peers.compactMapValues {
            $0.invalidValues.isEmpty ? nil : $0.invalidValues
        }
        for (peer, values) in invalid where logged[peer] != values {
            log.warning(
                "invalid values in peer record ignored",
                metadata: [
                    "peer": "\(peers.name(of: peer))",
                    "values": "\(values.joined(separator: ", "))",
                ])
        }
        return invalid
    }
}
