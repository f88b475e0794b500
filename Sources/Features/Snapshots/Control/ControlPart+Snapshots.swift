import Feature
import FeatureModel

extension ControlPart {
    static let snapshots = ControlPart(
        .snapshots, routes: SnapshotRoutes.all + ScheduleRoutes.all + BarrierRoutes.all,
        admission: SnapshotAdmission(), reconcilers: [ScheduledSnapshots().reconciler],
        roles: ScheduledSnapshots.roles,
        examine: {
            await SnapshotHealth.examine($0) + ScheduleHealth.examine($0)
                + SnapshotSettings.examine($0)
        })
}
