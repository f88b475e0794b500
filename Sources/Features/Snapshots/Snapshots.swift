public import Feature
import RESTAPI
public import StoreSchema

extension Feature {
    /// Volumes as they were at one moment.
    public static let snapshots = Feature(
        name: Snapshot.feature, gate: .snapshots, daemons: [SnapshotDaemon()],
        nodeReconcilers: [CloneMounts().reconciler],
        reconcilers: [ScheduledSnapshots().reconciler], roles: ScheduledSnapshots.roles,
        steps: [
            BarrierOn(), TakeCopies(), BarrierOff(), RemoveCopies(), ExchangeBricks(), DropBricks(),
            CloneBricks(), DropClone(),
        ],
        handlers: [
            CopyQuestion.handler, PossibleCopies.handler, BarrierRoute.handler, CopyStatus.handler,
            MissingCopies.handler, EmptiedBrick.handler,
        ],
        routes: SnapshotRoutes.all + (ScheduleRoutes.all + BarrierRoute.routes).needing(.operator),
        events: [
            "create-snapshot": FeatureEvent("snapshot.created", gluster: "SNAPSHOT_CREATED"),
            "delete-snapshot": FeatureEvent("snapshot.deleted", gluster: "SNAPSHOT_DELETED"),
            "restore-snapshot": FeatureEvent("snapshot.restored", gluster: "SNAPSHOT_RESTORED"),
        ],
        examine: {
            await SnapshotHealth.examine($0) + ScheduleHealth.examine($0)
                + SnapshotSettings.examine($0)
        },
        describe: PossibleCopies.describe,
        admission: SnapshotAdmission(), inherit: InheritedSnapshots.convert)
}

extension FeatureGate {
    /// Older programs do not know the steps, and keep no records of features.
    public static let snapshots = FeatureGate("snapshots", schema: 3)
}
