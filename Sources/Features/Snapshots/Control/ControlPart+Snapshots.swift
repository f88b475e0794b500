import Feature
import FeatureModel

private let scheduler = ScheduledSnapshots()

extension ControlPart {
    static let snapshots = ControlPart(
        .snapshots, dependents: SnapshotDependents(), credentials: nil,
        routes: SnapshotRoutes.all + ScheduleRoutes.all + BarrierRoutes.all,
        admission: SnapshotAdmission(), reconcilers: [scheduler.reconciler],
        roles: ScheduledSnapshots.roles,
        checks: [
            SnapshotHealth.healthCheck, scheduler.healthCheck, SnapshotSettings.healthCheck,
        ])
}
