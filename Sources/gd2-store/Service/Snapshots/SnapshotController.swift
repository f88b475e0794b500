import FoundationEssentials
import Logging
import Metrics
import ServiceLifecycle
import StoreAPI

/// Takes a snapshot of the store every few hours, on each node whose etcd is a member.
struct SnapshotController: Service {
    /// 0 disables snapshots.
    let everyHours: Int
    let state: StoreState
    let peers: PeerDirectory
    let role: MemberRole
    let etcd: any RaftEngine
    let directory: SnapshotDirectory
    let log: Logger

    func run() async throws {
        guard everyHours > 0 else {
            try? await gracefulShutdown()
            return
        }
        Gauge(label: "gd2_snapshot_seconds").record(directory.newest ?? 0)
        await cancelWhenGracefulShutdown {
            // A new cluster gets its first one soon.
            var pause = Limits.snapshotFirstCheck
            while !Task.isCancelled {
                do { try await Task.sleep(for: pause) } catch { return }
                pause = await reconcile() ? Limits.snapshotCheckEvery : Limits.snapshotFirstCheck
            }
        }
    }

    /// A learner's etcd does not serve snapshots.
    private var isLearner: Bool {
        peers.members.members.contains { $0.peer == peers.own && $0.isLearner }
    }

    /// Takes a snapshot when one is due. Returns false if the store is not available yet.
    func reconcile() async -> Bool {
        guard await role.record?.member != nil, !isLearner else { return true }
        let age = Date().timeIntervalSince1970 - Double(directory.newest ?? 0)
        // A snapshot from the future means that the clock was set back since.
        guard age >= Double(everyHours) * 3_600 || age < 0 else { return true }
        guard state.status.available else { return false }
        do {
            let made = try await directory.save(from: etcd, epoch: state.identity.epoch)
            log.info(
                "snapshot taken",
                metadata: ["snapshot": "\(made.name)", "bytes": "\(made.bytes)"])
            Gauge(label: "gd2_snapshot_seconds").record(made.created)
        } catch {
            log.error("failed to take a store snapshot", metadata: ["error": "\(error)"])
        }
        return true
    }
}
