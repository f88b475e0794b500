import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// The session that a request refers to.
struct SessionChange {
    private(set) var volume: Volume
    private(set) var session: GeoSession
    private let core: any VolumeCore

    init(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error) {
        self.core = core
        volume = try await core.volume(call.volume)
        let text = call.parameters["remote"] ?? ""
        let found = GeoSessions(of: volume).all.filter { $0.isCalled(text) }
        guard let first = found.first else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has no geo-replication session to \(text); "
                    + "list the sessions with glustercli geo-replication status"
            )
        }
        guard found.count == 1 else {
            throw GD2Error(
                .invalid,
                "\(text) matches more than one session; specify "
                    + found.map(\.remote).joined(separator: " or "))
        }
        session = first
    }

    var options: [String: String] { session.options }

    func report() async throws(GD2Error) -> GeorepSession {
        let all = await SessionReport(volume, core).all()
        guard let found = all.first(where: { $0.remoteVolumeID == session.volumeID }) else {
            throw GD2Error(
                .notFound,
                "another operation deleted the geo-replication session to \(session.remote)")
        }
        return found
    }

    func pending(_ what: String, _ action: PendingChange.Action = .set) -> PendingChange {
        PendingChange(
            action, "geo-replication/\(volume.name)",
            "geo-replication of volume \(volume.name) to \(session.remote) \(what)")
    }

    /// Applies and stores a change, and returns the updated session.
    func change(
        for call: RouteCall, _ body: (inout GeoSession) throws(GD2Error) -> Void
    ) async throws(GD2Error) -> SessionChange {
        var changed = self
        try body(&changed.session)
        changed.volume = try await store(changed.session, for: call)
        return changed
    }

    func delete(for call: RouteCall) async throws(GD2Error) {
        guard ["", "true"].contains(call.query["reset-sync-time"]?.lowercased()) else {
            _ = try await store(nil, for: call)
            return
        }
        // A running worker would write its position again. The session is deleted last, so that
        // the request can be repeated after a failure.
        let stopped = try await change(for: call) { $0.state = .stopped }
        try await SyncTime.reset(of: session, on: volume, core)
        _ = try await stopped.store(nil, for: call)
    }

    private func store(
        _ changed: GeoSession?, for call: RouteCall
    ) async throws(GD2Error) -> Volume {
        var sessions = GeoSessions(of: volume)
        if let changed {
            sessions.all = sessions.all.map { $0.volumeID == session.volumeID ? changed : $0 }
        } else {
            sessions.remove(secondary: session.volumeID, of: volume)
        }
        return try await core.setGeoSessions(sessions, of: volume, for: call)
    }
}

extension VolumeCore {
    /// Stores the sessions and returns the updated volume.
    func setGeoSessions(
        _ sessions: GeoSessions, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) -> Volume {
        // Only a started volume's task can be changed.
        _ = try await startedVolume("\(volume.id)")
        let task = try await ActiveWorkers.assigned(sessions, of: volume, self).task(
            for: volume, now: .now)
        try await setGeoTask(task, of: volume, for: call)
        return try await self.volume("\(volume.id)")
    }

    /// Stores the task, with an event for each session that it changes.
    func setGeoTask(
        _ task: VolumeTask, of volume: Volume, for call: RouteCall
    ) async throws(GD2Error) {
        let events = SessionEvents.between(volume.head.tasks?[GeoSessions.kind], task)
        try await setTask(task, for: GeoSessions.kind, of: volume, events: events, for: call)
    }
}

/// Reports a volume's sessions with the status of their workers.
struct SessionReport {
    let volume: Volume
    let core: any VolumeCore

    init(_ volume: Volume, _ core: any VolumeCore) {
        self.volume = volume
        self.core = core
    }

    func all() async -> [GeorepSession] {
        let peers = Set(volume.topology.bricks.map(\.peer))
        let answers = await core.query(GeoCalls.workers, volume.id, on: peers)
        return GeoSessions(of: volume).all.map { session in
            var report = GeorepSession(
                volumeID: "\(volume.id)", volume: "\(volume.name)", remoteUser: session.user,
                remoteHosts: session.hosts.map { GeorepHost($0) },
                remoteVolumeID: session.volumeID, remoteVolume: session.volume,
                state: session.state, options: session.options)
            report.isFailback = session.isFailback
            if session.isDiverged == true {
                report.resync = session.needsResync ? "needed" : "pending"
            }
            report.workers = volume.topology.bricks.map { brick in
                var worker = GeorepWorker(
                    host: "", peerID: "\(brick.peer)", brick: "\(brick.path)", status: "Unknown")
                if case .success(let lines) = answers[brick.peer],
                    let line = lines.first(where: {
                        $0.remote == session.volumeID && $0.brick == brick.index
                    })
                {
                    worker = line.worker
                }
                if session.isDiverged == true {
                    worker.lastSynced = 0
                    worker.lagSeconds = nil
                    worker.isCheckpointDone = false
                }
                worker.host = core.peerName(brick.peer)
                return worker
            }
            return report
        }
    }
}
