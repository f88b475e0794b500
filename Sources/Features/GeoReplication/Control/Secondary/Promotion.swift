import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Promotes a secondary volume to primary for a failover, and demotes it for the failback.
enum Promotion {
    static let routes = [
        route(
            API.georepPromote,
            "would become writable, and the original primary would lose access to it",
            promote),
        route(API.georepDemote, "would become a read-only secondary again", demote),
    ]

    /// Sets up a new session to replicate only the changes made since the promotion.
    static func seed(_ session: GeoSession, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let answers = await core.perform(
            GeoCalls.seed, GeoCalls.Seed(volume: volume.id, remote: session.volumeID),
            on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(answers, or: "cannot prepare volume \(volume.name) for failback")
    }

    /// Suspends the keys last, so that a node that is down cannot block the promotion.
    @Sendable private static func promote(
        _ volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        try await core.setOptions(
            GeoSessions.volumeOptions.merging(["features.read-only": "off"]) { $1 }, of: volume,
            for: call)
        try await mark(volume, isPromoted: true, call, core)
    }

    @Sendable private static func demote(
        _ volume: Volume, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        var options: [String: String?] = ["features.read-only": "on"]
        if GeoSessions(of: volume).all.allSatisfy({ $0.isFailback == true }) {
            options["changelog.changelog"] = "off"
        }
        try await mark(volume, isPromoted: false, call, core)
        try await core.setOptions(options, of: core.volume("\(volume.id)"), for: call)
    }

    private static func mark(
        _ volume: Volume, isPromoted: Bool, _ call: RouteCall, _ core: any VolumeCore
    ) async throws {
        let volume = try await core.volume("\(volume.id)")
        var sessions = GeoSessions(of: volume)
        sessions.isPromoted = isPromoted
        if !isPromoted { sessions.all.removeAll { $0.isFailback == true } }
        _ = try await core.setGeoSessions(sessions, of: volume, for: call)
        for user in ["root"] + (sessions.users ?? []) {
            try await AcceptedKeys(
                volume: volume.id, user: user, change: isPromoted ? .suspend : .resume
            ).apply(on: core)
        }
    }

    private static func route(
        _ route: APIRoute<String, Void, Void>, _ effect: String,
        _ change: @escaping @Sendable (Volume, RouteCall, any VolumeCore) async throws -> Void
    ) -> FeatureRoute {
        route.change(
            plan: { call, core in
                let name = try await core.startedVolume(call.volume).name
                return DryRunInfo(changes: [
                    PendingChange(.set, "volume/\(name)", "volume \(name) \(effect)")
                ])
            },
            answer: { call, core in try await change(core.startedVolume(call.volume), call, core) })
    }
}
