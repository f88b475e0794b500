import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GlusterModel
import HostSystem
import NIOCore
import Synchronization

/// Restarts a worker that receives no notifications from its brick. After the restart, the worker
/// scans the brick's changelogs and picks up the changes that it missed.
///
/// The cause is a common race in the brick, which can add a new reader to its waiting list after
/// the connection has already moved the reader to the active list. The reader then receives no
/// changes, and nothing is logged (GlusterFS 10.3, changelog-ev-handle.c, changelog_ev_connector
/// and changelog_rpc_notify).
final class WorkerReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "geo-workers",
            summary: "Restarts geo-replication workers that fail to detect file changes.",
            where: { self.isNeeded(by: $0) },
            run: { await self.run(for: $0, on: $1) })
    }

    /// Restarts back off only while they have no effect, that is, while the worker stays at
    /// `synced`.
    private let turns = Mutex<[String: (synced: Int, turns: Turns<Int>)]>([:])
    /// A brick closes a changelog every 15 seconds and notifies its readers within a second.
    private static let notifiedWithin = 10
    /// A brick's disk may hang.
    private static let diskWait = TimeAmount.seconds(5)

    func isNeeded(by volume: Volume) -> Bool { !GeoSessions(of: volume).all.isEmpty }

    func run(for volume: Volume, on node: any NodeTools) async {
        let files = SessionFiles(volume, node.directories)
        // This node may have missed the creation of the session or the replacement of its key.
        await attempt("install SSH key", files.key) {
            try await SiteHandlers.installKey(of: volume, on: node)
        }
        for session in GeoSessions(of: volume).all where session.state == .started {
            for brick in volume.bricks(of: node.peer) {
                let kind = session.workerKind(on: brick)
                let stuck = await blocking(within: Self.diskWait) {
                    Self.stuckAt(session, brick, files, now: .now)
                }
                guard let stuck else { continue }
                if isDue("\(volume.id) \(kind)", stuckAt: stuck) {
                    await node.restartDaemon(kind, of: volume)
                }
            }
        }
    }

    func isDue(_ worker: String, stuckAt synced: Int?) -> Bool {
        turns.withLock { all in
            if all[worker]?.synced != synced { all[worker] = synced.map { ($0, Turns()) } }
            return all[worker]?.turns.take(0) ?? false
        }
    }

    /// Returns the sync time of a worker that is missing changes, or nil if it is missing none.
    static func stuckAt(
        _ session: GeoSession, _ brick: Brick, _ files: SessionFiles, now: Date
    ) -> Int? {
        var worker = GeorepWorker(host: "", peerID: "", brick: "", status: "")
        let status = files.status(of: session, brick)
        WorkerReport.read(fileContents(status), into: &worker)
        // In the other crawl modes, the worker does not depend on notifications.
        guard worker.status == "Active", worker.crawl == "Changelog Crawl",
            let newest = ChangelogIndex(of: brick).newest(
                before: Int(now.timeIntervalSince1970) - notifiedWithin)
        else { return nil }
        // A changelog is fully replicated once the sync time is one second before its close time.
        guard newest - 1 > worker.lastSynced else { return nil }
        let received = files.received(of: session, brick) + "/CHANGELOG.\(newest)"
        return FileManager.default.fileExists(atPath: received) ? nil : worker.lastSynced
    }
}
