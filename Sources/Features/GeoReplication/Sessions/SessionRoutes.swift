import Feature
import GD2Error
import GeoReplicationAPI
import GlusterModel
import RESTAPI

/// GD2's routes of geo-replication. Volumes may be named by name or id, the other site's also by
/// `HOST::VOLUME`.
enum SessionRoutes {
    private static let path = "/v1/geo-replication"
    static let one = "\(path)/{volume}/{remote}"

    static let all: [FeatureRoute] =
        [
            .get("GeorepStatusList", path) { _, core in
                var sessions: [GeorepSession] = []
                for volume in try await core.volumes() where !Sessions(of: volume).all.isEmpty {
                    sessions += await SessionReport(volume, core).all()
                }
                return sessions
            },
            .get("GeorepStatus", one) { call, core in
                let change = try await SessionChange(call, core)
                return try await change.report()
            },
            create("GeorepCreateByName", path), create("GeorepCreate", one), delete,
        ]
        + [
            state("Start", to: .started, from: [.created, .stopped]),
            state("Stop", to: .stopped, from: [.started, .paused]),
            state("Pause", to: .paused, from: [.started]),
            state("Resume", to: .started, from: [.paused]),
        ]

    private static func create(_ name: String, _ path: String) -> FeatureRoute {
        .post(
            name, path,
            absent: GeorepCreateReq(volume: "", remoteHosts: [], remoteVolume: ""),
            plan: { body, call, core in
                let creation = try await SessionCreation(
                    body, remoteID: call.parameters["remote"], core)
                return DryRunInfo(changes: [
                    PendingChange(
                        .create, "geo-replication/\(creation.volume.name)",
                        "volume \(creation.volume.name) would be copied to "
                            + "\(creation.session.remote)")
                ])
            },
            answer: { body, call, core in
                let creation = try await SessionCreation(
                    body, remoteID: call.parameters["remote"], core)
                if let id = call.parameters["remote"] {
                    let isSame = try await core.volume(call.volume).id == creation.volume.id
                    guard isSame, creation.session.isCalled(id) else {
                        throw GD2Error(
                            .invalid,
                            "the path names other volumes than the body: these are "
                                + "\(creation.volume.id) and \(creation.session.volumeID)")
                    }
                }
                return try await creation.carryOut(for: call)
            })
    }

    private static let delete: FeatureRoute = {
        var route = FeatureRoute.delete(
            "GeorepDelete", one,
            plan: { call, core in
                let change = try await SessionChange(call, core)
                return DryRunInfo(changes: [change.pending("would end", .delete)])
            }, { call, core in try await SessionChange(call, core).delete(for: call) })
        route.saysNoContent = true
        return route.taking(.flag("reset-sync-time"))
    }()

    private static func state(
        _ verb: String, to state: GeorepSession.State, from allowed: Set<GeorepSession.State>
    ) -> FeatureRoute {
        let word = verb.lowercased()
        let check = { @Sendable (session: Session) throws(GD2Error) in
            guard allowed.contains(session.state) else {
                throw GD2Error(
                    .conflict,
                    "geo-replication to \(session.remote) is "
                        + "\(session.state.rawValue.lowercased()): it cannot \(word) now")
            }
        }
        return .post(
            "Georep\(verb)", "\(one)/\(word)", absent: KeyRoutes.NoRequest(),
            plan: { _, call, core in
                let change = try await SessionChange(call, core)
                try check(change.session)
                return DryRunInfo(changes: [change.pending("would \(word)")])
            },
            answer: { _, call, core in
                try await SessionChange(call, core).change(for: call) { session throws(GD2Error) in
                    try check(session)
                    session.state = state
                }.report()
            })
    }
}
