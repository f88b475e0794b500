import Daemon
import Feature
import GD2Error
import GlusterModel
import HTTPTypes
import Hummingbird
import PmapAPI
import RESTAPI
import StoreAPI

/// The REST API (docs/rest.md): the routes of all subjects, and what they have in common.
struct Routes: Sendable {
    let listed: [ListedRoute]
    /// Served, but not part of the API.
    private let unlisted: [ListedRoute]
    /// What features work with.
    let core: FeatureCore
    let checkRemoval: VolumeChanges.RemovalCheck
    private let runner: RouteRunner

    /// `programs`: those of this node that the doctor asks.
    init(
        volumes changes: VolumeChanges, options: OptionChanges, bricks: NodeBricks,
        pmap: PmapClient,
        features: [Feature], events: EventLog, audit: AuditLog, programs: [OwnProgram],
        metricsFolder: String, plugins: Plugins
    ) {
        let local = bricks.local
        let jobs = JobShapes(store: changes.store, mirror: local.mirror, cluster: changes.cluster)
        let core = FeatureCore(features, volumes: changes, options: options, bricks: bricks)
        self.core = core
        let (volumes, checkRemoval) = (core.volumes, core.checkRemoval)
        let features = features + [RestartRoutes(volumes: volumes, nodes: bricks).feature]
        let findings = FeatureFindings(features: features, core: core)
        let cluster = ClusterRoutes(
            local: local, cluster: volumes.cluster, build: volumes.gates.build, features: findings)
        let opVersions = OpVersions(volumes: volumes, nodes: bricks)
        let volfiles = VolfileProblems(volumes: volumes, nodes: bricks)
        let tasks = ClusterTasks(volumes: volumes, nodes: bricks)
        let doctor = DoctorRoute(
            local: local, cluster: cluster, bricks: bricks, programs: programs,
            features: findings, plugins: plugins, events: events,
            gluster: GlusterFindings(
                opVersions: opVersions, volfiles: volfiles, tables: options.tables), tasks: tasks)
        let ofPlugins = PluginRoutes(plugins: plugins, local: local)
        unlisted = ofPlugins.forwarded
        self.checkRemoval = checkRemoval
        let describe: VolumeChanges.Description = { volume in
            var notes: [String] = []
            for feature in features { notes += await feature.describe?(volume, core) ?? [] }
            return notes
        }
        let ofVolumes = VolumeRoutes(
            changes: volumes, bricks: bricks, pmap: pmap, jobs: jobs,
            checkRemoval: checkRemoval, checkDeletion: core.checkDeletion, describe: describe
        )
        let rename = VolumeRename(routes: ofVolumes, check: core.checkRename)
        let repeated = RepeatedRequests(
            store: volumes.store, mirror: local.mirror, jobs: jobs, session: volumes.session)
        let own = Self.node + ReadinessRoute(mirror: local.mirror).listed + repeated.listed
        let all =
            own
            + PeerRoutes(
                changes: PeerChanges(
                    local: local, volumes: volumes, nodes: bricks,
                    checkRemoval: core.checkPeerRemoval),
                checkRemoval: checkRemoval
            ).listed
            + cluster.listed + RoleRoutes(core: core).listed
            + ofVolumes.listed + rename.listed
            + MetadataRoute(volumes: volumes).listed
            + OptionRoutes(
                options: options, volumes: volumes, opVersions: opVersions,
                checkOptions: core.checkOptions
            ).listed
            + volfiles.listed
            + NetworkRoutes(local: local, volumes: volumes).listed
            + CertificateRoutes(bricks: bricks, volumes: volumes).listed
            + FirewallRoute(volumes: volumes, bricks: bricks).listed
            + EventRoutes(log: events).listed
            + WebhookRoutes(log: events, volumes: volumes, bricks: bricks).listed
            + JobRoutes(shapes: jobs, keeper: volumes.jobs).listed
            + doctor.listed + TaskRoutes(tasks: tasks).listed
            + TraceRoutes(local: local).listed
            + ofPlugins.listed
            + MetricsRoute(volumes: volumes, folder: metricsFolder).listed
            + UserRoutes(local: local).listed
            + AuditRoute(log: audit).listed
            + FeatureRoutes(features: features, core: core).listed
        listed = all + PermissionsRoute(routes: all, mirror: local.mirror).listed
        runner = RouteRunner(repeated: repeated, volumes: volumes, audit: audit)
    }

    private static let node = [
        ListedRoute(name: "Ping", method: .get, path: "/ping", waits: false) { _, _ in
            Response(status: .ok)
        },
        .get("GetVersion", "/version", waits: false) { _, _ in
            VersionInfo(glusterdVersion: suiteVersion, apiVersion: 1)
        },
    ]

    func router() -> Router<RESTContext> {
        let router = Router(context: RESTContext.self)
        for route in listed + unlisted {
            router.on(RouterPath(route.path), method: route.method) { request, context in
                try await runner.answer(route, request, context)
            }
        }
        for (path, routes) in Dictionary(grouping: listed, by: \.path) {
            refuseOthers(than: routes.map(\.method), at: path, router)
        }
        router.post(RouterPath(CommandSpanReq.path)) { request, _ in
            try await TraceRoutes.takeSpan(request)
        }
        WebPage.add(to: router)
        let endpoints = listed.map(Endpoint.init)
        router.get("/endpoints") { _, _ in try Response.json(endpoints) }
        // Asked for too rarely to be kept.
        router.get("/v1/openapi.json") { _, _ in
            try Response.json(ByteBuffer(string: OpenAPIDocument(listed).text()))
        }
        for path in ["/endpoints", "/v1/openapi.json"] {
            refuseOthers(than: [.get], at: path, router)
        }
        return router
    }

    /// 405 for the other methods of a path that exists (RFC 9110, section 15.5.6).
    private func refuseOthers(
        than methods: [HTTPRequest.Method], at path: String, _ router: Router<RESTContext>
    ) {
        let allowed = methods.map(\.rawValue).sorted().joined(separator: ", ")
        let known: [HTTPRequest.Method] = [
            .get, .head, .post, .put, .patch, .delete, .options, .trace,
        ]
        for method in known where !methods.contains(method) {
            router.on(RouterPath(path), method: method) { _, _ in
                let error = ErrorResponse.Entry(message: "this path only supports \(allowed)")
                var response = try Response.json(
                    ErrorResponse(errors: [error]), status: .methodNotAllowed)
                response.headers[.allow] = allowed
                return response
            }
        }
    }
}

extension Endpoint {
    init(_ route: ListedRoute) {
        let types =
            Self.typesOf010[route.name]
            ?? (Self.name(of: route.request), Self.name(of: route.response))
        self.init(
            name: route.name, description: "", methods: [route.method.rawValue], path: route.path,
            requestType: types.request, responseType: types.response)
    }

    /// What 0.1.0 listed, where that is not the types' names.
    private static let typesOf010: [String: (request: String, response: String)] = [
        "SetClusterOptions": ("VolOptionReq", ""),
        "ResetClusterOptions": ("VolOptionResetReq", ""),
        "GetClusterOptions": ("", ""),
        "OptionGroupList": ("", "[OptionGroup]"),
        "OptionGroupCreate": ("OptionGroupReq", "OptionGroup"),
    ]

    /// `VolumeInfo`, or `[VolumeInfo]` for a list; empty without a type.
    private static func name(of type: Any.Type?) -> String {
        guard let type else { return "" }
        guard let list = type as? any ListType.Type else { return "\(type)" }
        return "[\(name(of: list.element))]"
    }
}

private protocol ListType { static var element: Any.Type { get } }

extension Array: ListType {
    fileprivate static var element: Any.Type { Element.self }
}
