import Feature
import FeatureModel

extension ControlPart {
    static let snapshots = ControlPart(
        .snapshots, dependents: nil,
        routes: SnapshotRoutes.all + ScheduleRoutes.all + BarrierRoutes.all,
        admission: SnapshotAdmission(), reconcilers: [ScheduledSnapshots().reconciler],
        roles: ScheduledSnapshots.roles,
        checks: [
            SnapshotHealth.healthCheck, ScheduleHealth.healthCheck, SnapshotSettings.healthCheck,
        ])
}
