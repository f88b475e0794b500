public import RESTAPI

extension API {
    public static let georepStatusList = APIRoute<Void, Void, [GeorepSession]>(
        "GeorepStatusList", .get, "/v1/geo-replication", "List geo-replication sessions.")
    public static let georepStatus = APIRoute<(String, String), Void, GeorepSession>(
        "GeorepStatus", .get, "/v1/geo-replication/{volume}/{remote}",
        "Get a session and the status of its workers.",
        access: RouteAccess(.viewer, isScoped: false))
    public static let georepCreateByName = APIRoute<Void, GeorepCreateReq, GeorepSession>(
        "GeorepCreateByName", .post, "/v1/geo-replication", "Create a geo-replication session.")
    public static let georepCreate = APIRoute<(String, String), GeorepCreateReq, GeorepSession>(
        "GeorepCreate", .post, "/v1/geo-replication/{volume}/{remote}",
        "Create a session between two volumes, using their IDs (for older API clients).",
        access: RouteAccess(.admin, isScoped: false))
    public static let georepDelete = APIRoute<(String, String), Void, Void>(
        "GeorepDelete", .delete, "/v1/geo-replication/{volume}/{remote}",
        "Delete a stopped session.",
        query: [.flag("reset-sync-time", "Force a full resync if the session is created again.")],
        status: [204], access: RouteAccess(.admin, isScoped: false))
    public static let georepStart = APIRoute<(String, String), NoRequest, GeorepSession>(
        "GeorepStart", .post, "/v1/geo-replication/{volume}/{remote}/start", "Start a session.",
        defaultBody: NoRequest(), access: RouteAccess(.admin, isScoped: false))
    public static let georepStop = APIRoute<(String, String), NoRequest, GeorepSession>(
        "GeorepStop", .post, "/v1/geo-replication/{volume}/{remote}/stop", "Stop a session.",
        defaultBody: NoRequest(), access: RouteAccess(.admin, isScoped: false))
    public static let georepPause = APIRoute<(String, String), NoRequest, GeorepSession>(
        "GeorepPause", .post, "/v1/geo-replication/{volume}/{remote}/pause", "Pause a session.",
        defaultBody: NoRequest(), access: RouteAccess(.admin, isScoped: false))
    public static let georepResume = APIRoute<(String, String), NoRequest, GeorepSession>(
        "GeorepResume", .post, "/v1/geo-replication/{volume}/{remote}/resume",
        "Resume a paused session.", defaultBody: NoRequest(),
        access: RouteAccess(.admin, isScoped: false))
    public static let georepResync = APIRoute<(String, String), NoRequest, GeorepSession>(
        "GeorepResync", .post, "/v1/geo-replication/{volume}/{remote}/resync",
        "Make the secondary match the primary, discarding data that only the secondary has.",
        defaultBody: NoRequest(), access: RouteAccess(.admin, isScoped: false))
    public static let georepConfigGet = APIRoute<(String, String), Void, [GeorepOption]>(
        "GeorepConfigGet", .get, "/v1/geo-replication/{volume}/{remote}/config",
        "List the options of a session.", access: RouteAccess(.viewer, isScoped: false))
    public static let georepConfigSet = APIRoute<
        (String, String), [String: String?], [String: String]
    >(
        "GeorepConfigSet", .post, "/v1/geo-replication/{volume}/{remote}/config",
        "Set options of a session. A null value resets an option.", defaultBody: [:],
        access: RouteAccess(.admin, isScoped: false))
    public static let georepConfigReset = APIRoute<(String, String), [String], [String: String]>(
        "GeorepConfigReset", .delete, "/v1/geo-replication/{volume}/{remote}/config",
        "Reset options of a session.", defaultBody: [], access: RouteAccess(.admin, isScoped: false)
    )
    public static let georepSSHKeyGet = APIRoute<String, Void, [GeorepKey]>(
        "GeorepSSHKeyGet", .get, "/v1/ssh-key/{volume}",
        "Get the public SSH keys of a primary volume.",
        access: RouteAccess(.viewer, isScoped: false))
    public static let georepSSHKeyGenerate = APIRoute<String, NoRequest, [GeorepKey]>(
        "GeorepSSHKeyGenerate", .post, "/v1/ssh-key/{volume}/generate",
        "Get the public SSH key of a primary volume, generating it if there is none.",
        defaultBody: NoRequest(), access: RouteAccess(.admin, isScoped: false))
    public static let georepSSHKeyPush = APIRoute<String, [GeorepKey], Void>(
        "GeorepSSHKeyPush", .post, "/v1/ssh-key/{volume}/push",
        "Authorize a primary's SSH keys for a secondary volume.",
        query: [
            .text("user", "The user account for which to authorize the keys. Defaults to `root`.")
        ],
        access: RouteAccess(.admin, isScoped: false))
    public static let georepPromote = APIRoute<String, Void, Void>(
        "GeorepPromote", .post, "/v1/volumes/{volume}/promote",
        "Fail over to a secondary volume: make it writable and block access from the primary.",
        access: RouteAccess(.admin, isScoped: false))
    public static let georepDemote = APIRoute<String, Void, Void>(
        "GeorepDemote", .post, "/v1/volumes/{volume}/demote",
        "Make a volume a read-only secondary again after a failover.",
        access: RouteAccess(.admin, isScoped: false))
}

/// An object without fields. GlusterD2's clients send `force`, which is ignored.
public struct NoRequest: Codable, Sendable {
    public init() {}
}
