import EventLoops
import Feature
import FeatureModel
import Formats
import GD2Error
import GlusterModel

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
                let workers = BackupWorkers(node: node)
                try await workers.follow()
                return workers.names.contains(name) ? workers.directory(name).report() : nil
            },
        ],
        reconcilers: [
            NodeReconciler(
                "backup-workers",
                summary: "Renews the leases of backup workers and stops those no longer needed.",
                schedule: .every(.seconds(15)), deadline: .seconds(60)
            ) { node in
                guard !BackupWorkers(node: node).names.isEmpty else { return [] }
                return [ReconcilerRun { try await BackupWorkers(node: node).follow() }]
            }
        ],
        measureNode: { await BackupMetrics.samples($0, now: ServiceClock.system.unixMs() / 1_000) })
}

enum BackupMetrics {
    /// A volume's nodes report its backups, and all nodes report those of the store. An age is
    /// absent until there is a good backup or drill.
    static func samples(_ node: any NodeTools, now: Int64) async -> [MetricSample] {
        var samples: [MetricSample] = []
        for plan in ((try? await BackupPlan.all(node)) ?? [:]).values {
            var labels = ["target": plan.target]
            if let id = plan.volume {
                guard let volume = await node.volume(id), !volume.bricks(of: node.peer).isEmpty
                else { continue }
                labels["volume"] = "\(volume.name)"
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
