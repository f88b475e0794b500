package import Feature

/// The jobs that change snapshots. Their events depend only on the job's operation, so any node
/// that finishes an interrupted job can store the event.
package enum SnapshotOperation: String {
    case create = "create-snapshot"
    case delete = "delete-snapshot"
    case restore = "restore-snapshot"

    package var event: FeatureEvent {
        switch self {
        case .create: FeatureEvent("snapshot.created", gluster: "SNAPSHOT_CREATED")
        case .delete: FeatureEvent("snapshot.deleted", gluster: "SNAPSHOT_DELETED")
        case .restore: FeatureEvent("snapshot.restored", gluster: "SNAPSHOT_RESTORED")
        }
    }
}
