import GlusterModel
import PmapAPI
import RESTAPI
import StoreAPI
package import StoreMirror

/// The handlers of the REST API (docs/rest.md), and what the gateway needs to serve them.
package struct Routes: Sendable {
    /// In the order of `GET /endpoints`.
    package let listed: [RouteHandler]
    package let runner: RouteRunner
    package let plugins: Plugins
    let healthWatcher: HealthWatcher
    let credentials: CredentialInventory
    package var ledger: LedgerCopy { credentials.ledger }
    package var mirror: StoreMirror { runner.cluster.mirror }

    /// `programs` are the local daemons that the doctor queries.
    init(
        core: FeatureCore, pmap: PmapClient, events: EventLog, audit: AuditLog, ledger: LedgerCopy,
        programs: [LocalDaemon], metrics: MetricsRoute, plugins: Plugins
    ) {
        let (cluster, nodes) = (core.cluster, core.nodes)
        let local = cluster.local
        let jobs = JobPresenter(
            store: cluster.store, mirror: cluster.mirror, cluster: cluster.reader)
        let features = core.features + [RestartRoutes(cluster: cluster, nodes: nodes).part]
        let inventory = CredentialInventory(core: core, events: events, ledger: ledger)
        let ofCredentials = CredentialHealth(inventory: inventory)
        let findings = FeatureFindings(features: features, core: core)
        let ofCluster = ClusterRoutes(
            local: local, cluster: cluster.reader, build: cluster.gates.build, features: findings)
        let opVersions = OpVersions(cluster: cluster, nodes: nodes)
        let volfiles = VolfileProblems(cluster: cluster, nodes: nodes)
        let tasks = ClusterTasks(cluster: cluster, nodes: nodes)
        let doctor = DoctorRoute(
            local: local, cluster: ofCluster, bricks: nodes, programs: programs,
            features: findings, plugins: plugins, events: events,
            gluster: GlusterFindings(
                opVersions: opVersions, volfiles: volfiles, tables: core.options.tables),
            tasks: tasks, credentials: ofCredentials)
        let repeated = RepeatedRequests(
            store: cluster.store, mirror: cluster.mirror, jobs: jobs, session: cluster.session)
        let subjects: [[RouteHandler]] = [
            Self.node,
            ReadinessRoute(cluster: cluster).listed,
            repeated.listed,
            PeerRoutes(changes: core.peerChanges).listed,
            ofCluster.listed,
            RoleRoutes(core: core).listed,
            VolumeRoutes(cluster: cluster, bricks: nodes, pmap: pmap).listed,
            VolumeChangeRoutes(core: core, jobs: jobs).listed,
            DependentRoutes(core: core).listed,
            CapacityRoute(core: core).listed,
            MetadataRoute(cluster: cluster).listed,
            OptionRoutes(options: core.options, opVersions: opVersions, admissions: core.admissions)
                .listed,
            volfiles.listed,
            NetworkRoutes(cluster: cluster).listed,
            CertificateRoutes(changes: CertificateChanges(cluster: cluster, bricks: nodes)).listed,
            FirewallRoute(cluster: cluster, bricks: nodes).listed,
            EventRoutes(log: events).listed,
            MailRoutes(log: events, cluster: cluster, bricks: nodes).listed,
            WebhookRoutes(log: events, cluster: cluster, bricks: nodes).listed,
            JobRoutes(presenter: jobs, core: core).listed,
            doctor.listed,
            VolumeHealthRoute(cluster: cluster, nodes: nodes, events: events).listed,
            SampleRoutes(cluster: cluster, nodes: nodes).listed,
            TaskRoutes(tasks: tasks).listed,
            TraceRoutes(local: local).listed,
            PluginRoutes(plugins: plugins, local: local).listed,
            metrics.listed(events: events, credentials: ofCredentials),
            UserRoutes(local: local, gates: cluster.gates).listed,
            FeatureRoutes(features: [CredentialRoutes(inventory: inventory).part], core: core)
                .listed,
            WebSessionRoutes(cluster: cluster).listed,
            AuditRoute(log: audit).listed,
            FeatureRoutes(features: features, core: core).listed,
        ]
        let all = Array(subjects.joined())
        listed =
            all + PermissionsRoute(routes: all.map(\.description), mirror: cluster.mirror).listed
        runner = RouteRunner(repeated: repeated, cluster: cluster, audit: audit)
        self.plugins = plugins
        credentials = inventory
        healthWatcher = HealthWatcher(doctor: doctor, core: core)
    }

    private static let node: [RouteHandler] = [
        .reply(API.ping, waits: false) { _ in Reply() },
        .read(API.getVersion, waits: false) { _ in
            VersionInfo(glusterdVersion: suiteVersion, apiVersion: 1)
        },
    ]
}
