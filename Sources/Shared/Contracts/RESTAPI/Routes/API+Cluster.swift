extension API {
    public static let getCluster = APIRoute<Void, Void, ClusterInfo>(
        "GetCluster", .get, "/v1/cluster", "Get the state of the cluster.")
    public static let getMembers = APIRoute<Void, Void, MembersInfo>(
        "GetMembers", .get, "/v1/cluster/members", "List the members of the store (etcd).")
    public static let snapshotsOfStore = APIRoute<Void, Void, [SnapshotInfo]>(
        "SnapshotsOfStore", .get, "/v1/cluster/snapshots",
        "List and verify the store (etcd) snapshots on this node.")
    public static let snapshotOfStoreSave = APIRoute<Void, Void, SnapshotInfo>(
        "SnapshotOfStoreSave", .post, "/v1/cluster/snapshots",
        "Save a snapshot of the store (etcd) on this node.", status: [201])
    public static let recover = APIRoute<Void, RecoverReq, OutcomeInfo>(
        "Recover", .post, "/v1/cluster/recover",
        "Rebuild the store (etcd) from this node's copy or from a store snapshot.",
        defaultBody: RecoverReq(), traits: [.refusesKey])
    public static let renumber = APIRoute<Void, RenumberReq, OutcomeInfo>(
        "Renumber", .post, "/v1/cluster/renumber",
        "Reconnect the nodes after their IP addresses have changed.",
        defaultBody: RenumberReq(), traits: [.refusesKey])
    public static let getAuthorities = APIRoute<Void, Void, AuthoritiesInfo>(
        "GetAuthorities", .get, "/v1/cluster/authorities",
        "List the cluster's CAs.")
    public static let exchangeAuthorities = APIRoute<Void, Void, OutcomeInfo>(
        "ExchangeAuthorities", .post, "/v1/cluster/authorities/exchange",
        "Start rotating the cluster's CAs.", status: [202])
    public static let getHTTPSTrust = APIRoute<Void, Void, HTTPSTrustInfo>(
        "GetHTTPSTrust", .get, "/v1/cluster/https-ca", "Get the CA file for HTTPS clients.")
    public static let clusterRoles = APIRoute<Void, Void, RolesInfo>(
        "ClusterRoles", .get, "/v1/cluster/roles",
        "Show which node runs each per-volume task, such as scheduled snapshots or a full heal.")
    public static let clusterRolesExclude = APIRoute<Void, RoleExclusionReq, Void>(
        "ClusterRolesExclude", .post, "/v1/cluster/roles",
        "Exclude a node from per-volume tasks, such as scheduled snapshots, or include it again.",
        status: [204])
    public static let opVersion = APIRoute<Void, Void, OpVersionInfo>(
        "OpVersion", .get, "/v1/cluster/op-version",
        "Get the current and the highest possible op-version.")
    public static let pendingRestarts = APIRoute<Void, Void, [RestartInfo]>(
        "PendingRestarts", .get, "/v1/cluster/restarts", "List the bricks that need a restart.")
}
