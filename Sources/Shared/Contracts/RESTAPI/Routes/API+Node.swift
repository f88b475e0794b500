extension API {
    public static let ping = APIRoute<Void, Void, Void>(
        "Ping", .get, "/ping", "Check that gd2-rest is running.", access: RouteAccess(.viewer))
    public static let getVersion = APIRoute<Void, Void, VersionInfo>(
        "GetVersion", .get, "/version", "Get the version of gd2 and of its API.",
        access: RouteAccess(.viewer))
    public static let ready = APIRoute<Void, Void, Void>(
        "Ready", .get, "/ready", "Check that this node has a copy of the cluster's configuration.",
        query: [.flag("current", "Also check that this node's configuration is up to date.")],
        access: RouteAccess(.viewer))
    public static let metrics = APIRoute<Void, Void, Void>(
        "Metrics", .get, "/metrics", "Get the metrics of this node in the Prometheus text format.")
    public static let statedump = APIRoute<Void, Void, [String: String]>(
        "Statedump", .get, "/statedump",
        "Get the internal state of each gd2 daemon on this node, as text.",
        access: RouteAccess(.admin, isScoped: false))
    public static let doctor = APIRoute<Void, Void, DoctorInfo>(
        "Doctor", .get, "/v1/doctor", "Check the health of the cluster.",
        query: [.flag("findings-only", "Omit the list of volumes.")])
    public static let volumeHealth = APIRoute<Void, Void, [VolumeHealthInfo]>(
        "VolumeHealth", .get, "/v1/health/volumes", "List the health and capacity of volumes.",
        query: [
            .text("volume", "List only the volume with this name."),
            .text("search", "List only volumes whose name contains this text, ignoring case."),
            .text("node", "List only volumes with a brick on this node."),
            .text("show", "List only `started`, `stopped` or `unhealthy` volumes."),
            .flag("bricks", "Include the state of each brick."), .pageLimit, .pageStart,
        ],
        access: RouteAccess(.viewer))
    public static let taskList = APIRoute<Void, Void, TaskList>(
        "TaskList", .get, "/v1/tasks", "List the background tasks on all nodes.",
        query: [
            .text("name", "List only the task with this name."),
            .text("node", "List only the tasks of this node."),
        ])
    public static let taskRun = APIRoute<String, Void, TaskList>(
        "TaskRun", .post, "/v1/tasks/{task}/run",
        "Run a background task now, and wait for it to finish.",
        query: [.text("node", "Run the task only on the named node instead of on all nodes.")],
        access: RouteAccess(.operator, isScoped: false), traits: [.besideGlusterd])
    public static let firewallShow = APIRoute<Void, Void, [FirewallInfo]>(
        "FirewallShow", .get, "/v1/firewall", "List the ports that each node needs open.")
}
