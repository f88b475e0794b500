import EventLoops
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import Synchronization

extension NodePart {
    static let backups = NodePart(
        handlers: [
            NodeHandler(BackupCalls.check) { _, _ throws(GD2Error) in
                try BackupWorkers.check()
                return true
            },
            NodeHandler(BackupCalls.call) { spec, node throws(GD2Error) in
                try await BackupWorkers(node: node).call(spec)
            },
            NodeHandler(BackupCalls.start) { spec, node throws(GD2Error) in
                try await BackupWorkers(node: node).start(spec)
                return true
            },
            NodeHandler(BackupCalls.poll) { name, node throws(GD2Error) in
                try await BackupWorkers(node: node).poll(name)
            },
            NodeHandler(BackupCalls.tally) { tally, node throws(GD2Error) in
                try await TallyWalk.handle(tally, node)
            },
            NodeHandler(BackupCalls.oldPaths) { query, node throws(GD2Error) in
                try await BackupProbes.oldPaths(query, node)
            },
            NodeHandler(BackupCalls.fullBricks) { id, node throws(GD2Error) in
                try await BackupProbes.fullBricks(id, node)
            },
            NodeHandler(BackupCalls.deliver) { delivery, node throws(GD2Error) in
                let workers = BackupWorkers(node: node)
                guard workers.names.contains(delivery.worker) else { return false }
                do { try workers.directory(delivery.worker).deliver(delivery.evidence) } catch {
                    throw GD2Error(.conflict, "cannot write to the backup worker: \(error)")
                }
                return true
            },
        ],
        reconcilers: [
            NodeReconciler(
                "backup-workers",
                summary: "Keeps backup processes running, and stops those no longer needed.",
                schedule: .every(.seconds(15)), deadline: .seconds(60)
            ) { node in
                guard !BackupWorkers(node: node).names.isEmpty else { return [] }
                return [ReconcilerRun { _ = try await BackupWorkers(node: node).follow() }]
            }
        ],
        measureNode: { node in
            await BackupMetrics.shared.samples(now: ServiceClock.system.unixMs() / 1_000) {
                try await BackupPlan.all(node)
            } localName: { id in
                await node.volume(id).flatMap { $0.bricks(of: node.peer).isEmpty ? nil : $0.name }
            }
        })
}

final class BackupMetrics: Sendable {
    static let shared = BackupMetrics()

    /// The last plans that were read. They keep the alert working while the store is unreadable.
    private let known = Mutex<[BackupPlan]>([])

    /// A volume's nodes report its backups, and all nodes report those of the store. An age is
    /// absent until there is a good backup or drill.
    func samples(
        now: Int64, read: () async throws -> [String: BackupPlan],
        localName: (VolumeID) async -> VolumeName?
    ) async -> [MetricSample] {
        let current = try? await read()
        let plans = known.withLock { known in
            if let current { known = Array(current.values) }
            return known
        }
        guard current?.isEmpty != true else { return [] }
        var samples = [MetricSample("gd2_backup_stale", current == nil)]
        for plan in plans {
            var labels = ["target": plan.target]
            if let id = plan.volume {
                guard let name = await localName(id) else { continue }
                labels["volume"] = "\(name)"
            }
            let kinds = [
                ("backup", plan.good?.seconds, plan.isBackupOverdue(at: now), plan.backupFailure),
                ("drill", plan.drill?.seconds, plan.isDrillOverdue(at: now), plan.drillFailure),
            ]
            for (operation, last, isOverdue, failure) in kinds {
                labels["operation"] = operation
                samples += [
                    MetricSample("gd2_backup_overdue", isOverdue, labels),
                    MetricSample("gd2_backup_failed", failure != nil, labels),
                ]
                guard let last else { continue }
                samples.append(MetricSample("gd2_backup_age_seconds", max(0, now - last), labels))
            }
        }
        return samples
    }
}
