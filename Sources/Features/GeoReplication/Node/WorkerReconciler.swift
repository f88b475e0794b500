import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GlusterModel
import HostSystem
import NIOCore
import Synchronization

/// Starts a worker again that its brick tells nothing. It then goes through the brick's changelogs
/// and finds what it missed.
///
/// A brick notes a new reader in its list of those that wait after the connection may have put it
/// among the active ones; then it gets no changes, and says so nowhere (GlusterFS 10.3,
/// changelog-ev-handle.c, changelog_ev_connector and changelog_rpc_notify). It is seen often.
final class WorkerReconciler: Sendable {
    var reconciler: NodeReconciler {
        .forEachVolume(
            "geo-workers", summary: "Restarts geo-replication workers that miss changes.",
            where: { self.isNeeded(by: $0) },
            run: { await self.run(for: $0, on: $1) })
    }

    /// Restarts become rare only while they don't help: while the worker stays at `synced`.
    private let turns = Mutex<[String: (synced: Int, turns: Turns<Int>)]>([:])
    /// A brick closes a changelog every 15 seconds, and tells its readers within one.
    private static let toldWithin = 10
    /// A brick's disk may hang.
    private static let diskWait = TimeAmount.seconds(5)

    func isNeeded(by volume: Volume) -> Bool { !GeoSessions(of: volume).all.isEmpty }

    func run(for volume: Volume, on node: any NodeTools) async {
        let files = SessionFiles(volume, node.folders)
        // A node that had no brick of it when the session was made lacks the key.
        if !FileManager.default.fileExists(atPath: files.key) {
            await attempt("install SSH key", files.key) {
                try await SiteHandlers.installKey(of: volume, on: node)
            }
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

    /// Up to when a worker that misses changes has synced; nil if it misses none.
    static func stuckAt(
        _ session: GeoSession, _ brick: Brick, _ files: SessionFiles, now: Date
    ) -> Int? {
        var worker = GeorepWorker(host: "", peerID: "", brick: "", status: "")
        let status = files.status(of: session, brick)
        WorkerReport.read(fileContents(status), into: &worker)
        // Others read the changelogs themselves.
        guard worker.status == "Active", worker.crawl == "Changelog Crawl",
            let newest = ChangelogIndex(of: brick).newest(
                before: Int(now.timeIntervalSince1970) - toldWithin)
        else { return nil }
        // It has all changes of a changelog when it has synced to the second before its end.
        guard newest - 1 > worker.lastSynced else { return nil }
        let received = files.received(of: session, brick) + "/CHANGELOG.\(newest)"
        return FileManager.default.fileExists(atPath: received) ? nil : worker.lastSynced
    }
}
