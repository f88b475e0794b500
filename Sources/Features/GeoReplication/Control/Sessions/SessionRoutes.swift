import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// GD2's geo-replication routes. They accept a volume's name or ID, and also `HOST::VOLUME` for the
/// secondary.
enum SessionRoutes {
    static let all: [FeatureRoute] = [
        API.georepStatusList.read { _, core in
            var sessions: [GeorepSession] = []
            for volume in try await core.volumes() where !GeoSessions(of: volume).all.isEmpty {
                sessions += await SessionReport(volume, core).all()
            }
            return sessions
        },
        API.georepStatus.read { call, core in try await SessionChange(call, core).report() },
        create(API.georepCreateByName), create(API.georepCreate), delete, SessionResync.route,
        state(API.georepStart, "start", to: .started, from: [.created, .stopped]),
        state(API.georepStop, "stop", to: .stopped, from: [.started, .paused]),
        state(API.georepPause, "pause", to: .paused, from: [.started]),
        state(API.georepResume, "resume", to: .started, from: [.paused]),
    ]

    private static func create<Path>(
        _ route: APIRoute<Path, GeorepCreateReq, GeorepSession>
    ) -> FeatureRoute {
        route.change(
            plan: { body, call, core in
                let creation = try await SessionCreation(
                    body, remoteID: call.parameters["remote"], core)
                return DryRunInfo(changes: [
                    PendingChange(
                        .create, "geo-replication/\(creation.volume.name)",
                        "volume \(creation.volume.name) would be geo-replicated to "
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
                            "the volumes in the URL do not match the request body, which refers to "
                                + "primary volume \(creation.volume.id) "
                                + "and secondary volume \(creation.session.volumeID)")
                    }
                }
                return try await creation.execute(for: call)
            })
    }

    private static let delete = API.georepDelete.change(
        plan: { call, core in
            let change = try await SessionChange(call, core)
            return DryRunInfo(changes: [change.pending("would be deleted", .delete)])
        },
        answer: { call, core in try await SessionChange(call, core).delete(for: call) })

    private static func state(
        _ route: APIRoute<(String, String), NoRequest, GeorepSession>, _ verb: String,
        to state: GeorepSession.State, from allowed: Set<GeorepSession.State>
    ) -> FeatureRoute {
        let check = { @Sendable (session: GeoSession, volume: String) throws(GD2Error) in
            if state == .started, session.needsResync {
                throw GD2Error(
                    .conflict,
                    "cannot \(verb) geo-replication to \(session.remote): the secondary is out of "
                        + "sync; save any newer files that you need from it, then run "
                        + SessionResync.command(for: session, of: volume))
            }
            guard allowed.contains(session.state) else {
                throw GD2Error(
                    .conflict,
                    "cannot \(verb) geo-replication to \(session.remote): the session's state is "
                        + "\"\(session.state.rawValue.lowercased())\"")
            }
        }
        return route.change(
            plan: { _, call, core in
                let change = try await SessionChange(call, core)
                try check(change.session, call.volume)
                try await requireSafeCrawl(change, core)
                return DryRunInfo(changes: [change.pending("would \(verb)")])
            },
            answer: { _, call, core in
                let change = try await SessionChange(call, core)
                try check(change.session, call.volume)
                try await requireSafeCrawl(change, core)
                try await SyncTime.resetIfIncomplete(of: change.session, on: change.volume, core)
                let indexEnd = (change.volume.topology.bricks.map(\.index).max() ?? -1) + 1
                return try await change.change(for: call) { session throws(GD2Error) in
                    try check(session, call.volume)
                    if session.state == .created {
                        session.firstIndexEnd = indexEnd
                        session.firstStartSeconds = Int(Date.now.timeIntervalSince1970)
                    }
                    session.state = state
                }.report()
            })
    }

    private static func requireSafeCrawl(_ change: SessionChange, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        // A failback replays changelogs instead.
        guard change.session.state == .created, change.session.isFailback != true else { return }
        let refusal = "cannot start geo-replication to \(change.session.remote)"
        try await SessionResync.requireNoMigration(in: change.volume, or: refusal, core)
    }
}
