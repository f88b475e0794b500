extension API {
    public static let getPeers = APIRoute<Void, Void, [PeerInfo]>(
        "GetPeers", .get, "/v1/peers", "List peers.",
        query: [.metadataKey, .metadataValue, .pageLimit, .pageStart], access: RouteAccess(.viewer))
    public static let getPeer = APIRoute<String, Void, PeerInfo>(
        "GetPeer", .get, "/v1/peers/{peer}", "Get a peer.", access: RouteAccess(.viewer))
    public static let peerDependents = APIRoute<String, Void, [DependentInfo]>(
        "PeerDependents", .get, "/v1/peers/{peer}/dependents",
        "List what uses a peer, and the effect of each kind of change.")
    public static let peerReplacePlan = APIRoute<String, Void, DryRunInfo>(
        "PeerReplacePlan", .get, "/v1/peers/{peer}/replace-plan",
        "Get the effects of replacing a peer on its dependents. Fails if one of them blocks it.",
        query: [.flag("force", "Plan for a node that will be removed by force.")])
    public static let addPeer = APIRoute<Void, PeerAddReq, PeerInfo>(
        "AddPeer", .post, "/v1/peers", "Add a node to the cluster.", status: [201])
    public static let editPeer = APIRoute<String, PeerEditReq, PeerInfo>(
        "EditPeer", .post, "/v1/peers/{peer}",
        "Change the name, addresses, zone or metadata of a peer.")
    public static let deletePeer = APIRoute<String, Void, Void>(
        "DeletePeer", .delete, "/v1/peers/{peer}", "Remove a peer from the cluster.",
        query: [.flag("force", "Remove a permanently lost node without contacting it.")],
        status: [204])
    public static let maintenanceEnter = APIRoute<String, Void, PeerInfo>(
        "MaintenanceEnter", .post, "/v1/peers/{peer}/maintenance/enter",
        "Put a peer into maintenance and stop its bricks.",
        query: [.flag("force", "Skip the checks for quorum and pending heals.")],
        access: RouteAccess(.operator, isScoped: false))
    public static let maintenanceExit = APIRoute<String, Void, PeerInfo>(
        "MaintenanceExit", .post, "/v1/peers/{peer}/maintenance/exit",
        "Take a peer out of maintenance and start its bricks.",
        access: RouteAccess(.operator, isScoped: false))
    public static let joinTokens = APIRoute<Void, Void, [TokenInfo]>(
        "JoinTokens", .get, "/v1/peers/tokens", "List join tokens.",
        access: RouteAccess(.admin, isScoped: false))
    public static let joinTokenCreate = APIRoute<Void, TokenCreateReq, TokenCreated>(
        "JoinTokenCreate", .post, "/v1/peers/tokens",
        "Create a token that lets a node join the cluster.", defaultBody: TokenCreateReq(),
        status: [201], traits: [.refusesKey])
    public static let joinTokenRevoke = APIRoute<String, Void, Void>(
        "JoinTokenRevoke", .delete, "/v1/peers/tokens/{token}", "Revoke a join token.",
        status: [204])
    public static let pair = APIRoute<Void, PairReq, PairInfo>(
        "Pair", .post, "/v1/peers/pair",
        "Create a pairing code that lets a cluster add this node.", defaultBody: PairReq(),
        traits: [.refusesKey])
    public static let join = APIRoute<Void, JoinReq, JoinInfo>(
        "Join", .post, "/v1/cluster/join", "Join this node to a cluster with a token.",
        traits: [.refusesKey])
}
