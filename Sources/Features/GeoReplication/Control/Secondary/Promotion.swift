import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// A copy takes the place of its first site, and later gives it back.
enum Promotion {
    static let routes = [
        route(API.georepPromote, "would shut out the first site and take changes", promote),
        route(API.georepDemote, "would be a read-only copy again", demote),
    ]

    /// Makes a new session copy what has changed since the promotion.
    static func seed(_ session: GeoSession, of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        let answers = await core.perform(
            GeoCalls.seed, GeoCalls.Seed(volume: volume.id, remote: session.volumeID),
            on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(answers, or: "volume \(volume.name) cannot be copied back")
    }

    /// A node that is down must not hold it up, so the keys come last.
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
