import Feature
import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// Makes a secondary match its primary after a snapshot restore.
///
///     in sync --restore--> paused, needs a resync --request--> resyncing --crawled--> in sync
///
/// A restore also rolls back the changelogs and sync times, so gsyncd would notice no difference.
/// A resync is never automatic, because the secondary may have the only copy of newer writes.
/// The workers delete and copy the files (`resync` in sitecustomize.py).
enum SessionResync {
    static let route: FeatureRoute = API.georepResync.change(
        plan: { _, call, core in try await plan(for: validated(call, core)) },
        answer: { _, call, core in try await start(call, core) })

    /// Returns the tasks to commit with a restore. Older versions also respect the pause.
    static func tasks(afterRestoring volume: Volume) throws(GD2Error) -> [String: VolumeTask] {
        var sessions = GeoSessions(of: volume)
        for place in sessions.all.indices where sessions.hasWritten(sessions.all[place]) {
            hold(&sessions.all[place])
        }
        let current = Set(sessions.all.map(\.volumeID))
        for id in sessions.formerSecondaries ?? [] where !current.contains(id) {
            sessions.markDiverged(id)
        }
        guard sessions != GeoSessions(of: volume) else { return [:] }
        return [GeoSessions.kind: try sessions.task(for: volume, now: .now)]
    }

    /// Ends the resyncs in which every set has finished its crawl. Returns true if there were any.
    static func recordFinished(of volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
        -> Bool
    {
        var sessions = GeoSessions(of: volume)
        guard sessions.all.contains(where: { $0.resyncSeconds != nil }) else { return false }
        let answers = await core.query(
            GeoCalls.workers, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        let lines = answers.values.flatMap { (try? $0.get()) ?? [] }
        for (place, session) in sessions.all.enumerated() where session.resyncSeconds != nil {
            // The request deleted the status files, and a crawl writes its sync time last.
            let synced = lines.filter { $0.remote == session.volumeID && $0.worker.lastSynced > 0 }
            let done = Set(synced.filter { $0.worker.status == "Active" }.map(\.brick))
            let isFinished = volume.topology.subvolumes.allSatisfy { bricks in
                bricks.contains { done.contains($0.index) }
            }
            guard isFinished else { continue }
            sessions.all[place].isDiverged = nil
            sessions.all[place].resyncSeconds = nil
        }
        guard sessions != GeoSessions(of: volume) else { return false }
        do {
            _ = try await core.setGeoSessions(
                sessions, of: volume, for: RouteCall(caller: GeoSessions.kind, parameters: [:]))
        } catch {
            // Several nodes check each volume.
            guard error.code == .conflict else { throw error }
        }
        return true
    }

    static func finding(of volume: Volume) -> FeatureFinding? {
        let diverged = GeoSessions(of: volume).all.filter { $0.isDiverged == true }
        guard let session = diverged.first(where: \.needsResync) ?? diverged.first else {
            return nil
        }
        var finding = FeatureFinding(
            code: "GEO_REPLICATION_DIVERGED", isError: session.needsResync, volume: volume.name,
            why: "the resync of \(session.remote) has not finished",
            next: "wait for the crawl to finish; if the workers are stopped, resync again",
            command: "glustercli geo-replication status \(volume.name)")
        if session.needsResync {
            finding.why = "\(session.remote) is out of sync, and receives no changes until a resync"
            finding.next = "save any newer files that you need from the secondary, then resync it"
            finding.command = command(for: session, of: "\(volume.name)")
        }
        return finding
    }

    static func command(for session: GeoSession, of volume: String) -> String {
        "glustercli geo-replication resync \(volume) \(session.remote.shellWord)"
    }

    private static func hold(_ session: inout GeoSession) {
        if session.state == .started { session.state = .paused }
        session.isDiverged = true
        session.resyncSeconds = nil
    }

    private static func validated(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> SessionChange
    {
        // Older workers would copy files, but delete none.
        try await core.require(.dependents)
        let volume = try await core.startedVolume(call.volume)
        let change = try await SessionChange(call, core)
        let refusal = "cannot resync \(change.session.remote)"
        let answers = await core.query(
            GeoCalls.filled, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        try core.requireAll(answers, or: refusal)
        // A worker crawls only its own brick.
        for brick in volume.topology.bricks {
            if try answers[brick.peer]?.get().contains(brick.index) == true { continue }
            throw GD2Error(
                .conflict,
                "\(refusal): brick \(core.name(of: brick)) is offline or has not healed yet; "
                    + "see glustercli volume status \(volume.name), then try again")
        }
        try await requireNoMigration(in: volume, or: refusal, core)
        return change
    }

    /// A crawl would miss a file that moves to a brick that was already crawled.
    static func requireNoMigration(in volume: Volume, or refusal: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        guard let task = volume.head.tasks?[MigrationCalls.task], !task.isStopped,
            task.command != "fix-layout", !core.hasFinished(task)
        else { return }
        let running = await core.query(
            MigrationCalls.isRunning, volume.id, on: task.peers(of: volume.topology))
        try core.requireAll(running, or: refusal)
        guard running.values.contains(where: { (try? $0.get()) == true }) else { return }
        throw GD2Error(
            .conflict,
            "\(refusal): files are moving between the bricks of volume \(volume.name); "
                + "wait for the rebalance or brick removal to finish, or stop it, then try again")
    }

    private static func plan(for change: SessionChange) -> DryRunInfo {
        let remote = change.session.remote
        return DryRunInfo(changes: [
            change.pending("would start, and compare all files"),
            PendingChange.loss(
                of: "geo-secondary/\(remote)",
                "files and changes that only \(remote) has would be lost, including any writes "
                    + "that a snapshot restore removed from volume \(change.volume.name)"),
        ])
    }

    /// After a failure, the session stays paused and the request can be repeated.
    private static func start(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> GeorepSession
    {
        // A running worker would write its position again.
        let held = try await validated(call, core).change(for: call) { hold(&$0) }
        try await SyncTime.reset(of: held.session, on: held.volume, core)
        // A migration is allowed until the resync is stored.
        try await requireNoMigration(
            in: held.volume, or: "cannot resync \(held.session.remote)", core)
        let started = try await held.change(for: call) { session in
            session.state = .started
            session.resyncSeconds = Int(Date.now.timeIntervalSince1970)
        }
        await core.reportLosses(in: plan(for: started), of: started.volume)
        return try await started.report()
    }
}
