import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// Keeps migrations and geo-replication's crawls apart. A crawl would miss a file that moves to a
/// brick that it has already passed.
enum GeoCrawls {
    static func requireNoResync(of volume: Volume) throws(GD2Error) {
        if let session = GeoSessions(of: volume).all.first(where: { $0.resyncSeconds != nil }) {
            throw refusal("resync of", session, volume)
        }
    }

    static func requireNoFirstCrawl(
        of volume: Volume, leaving: Set<Int> = [], _ core: any VolumeCore
    ) async throws(GD2Error) {
        // A session that needs a resync begins again with all files.
        let begun = GeoSessions(of: volume).all.filter {
            $0.firstIndexEnd != nil && !$0.needsResync
        }
        guard !begun.isEmpty else { return }
        let answers = await core.query(
            GeoCalls.workers, volume.id, on: Set(volume.topology.bricks.map(\.peer)))
        for set in volume.topology.subvolumes {
            let ofSet = answers.filter { peer, _ in set.contains { $0.peer == peer } }
            // One replica can speak for its set.
            if ofSet.values.contains(where: { (try? $0.get()) != nil }) { continue }
            try core.requireAll(
                ofSet,
                or: "cannot migrate files of volume \(volume.name): cannot check whether "
                    + "geo-replication has finished its first copy")
        }
        let lines = answers.values.flatMap { (try? $0.get()) ?? [] }
        for session in begun
        where session.isInFirstCrawl(of: volume.topology, lines, leaving: leaving) {
            throw refusal("first copy to", session, volume)
        }
    }

    /// Whether `task` begins a migration or a crawl, and the other has begun since `checked`.
    static func overlaps(
        _ task: VolumeTask, for kind: String, checked: VolumeHead, current: VolumeHead
    ) -> Bool {
        let (geo, migration) = (GeoSessions.kind, MigrationCalls.task)
        if kind == migration {
            return !task.isStopped && beginsCrawl(current.tasks?[geo], after: checked.tasks?[geo])
        }
        return kind == geo && beginsCrawl(task, after: checked.tasks?[geo])
            && current.tasks?[migration]?.id != checked.tasks?[migration]?.id
    }

    private static func beginsCrawl(_ task: VolumeTask?, after earlier: VolumeTask?) -> Bool {
        let before = GeoSessions(earlier).all
        return GeoSessions(task).all.contains { session in
            let old = before.first { $0.volumeID == session.volumeID }
            return session.firstIndexEnd != old?.firstIndexEnd
                || (session.resyncSeconds != nil && session.resyncSeconds != old?.resyncSeconds)
        }
    }

    private static func refusal(_ crawl: String, _ session: GeoSession, _ volume: Volume)
        -> GD2Error
    {
        let step = session.state == .started ? "wait for it" : "let the session finish it"
        return GD2Error(
            .conflict,
            "cannot migrate files of volume \(volume.name): the \(crawl) \(session.remote) "
                + "has not finished; \(step) (glustercli geo-replication status "
                + "\(volume.name)), or delete the session")
    }
}
