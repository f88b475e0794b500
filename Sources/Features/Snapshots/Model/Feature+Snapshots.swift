package import Feature
package import StoreSchema

extension Feature {
    /// Volumes as they were at one moment.
    package static let snapshots = Feature(
        name: Snapshot.feature, gate: .snapshots, daemons: [SnapshotDaemon()])
}

extension FeatureGate {
    /// Older programs do not know the steps, and keep no records of features.
    package static let snapshots = FeatureGate("snapshots", schema: 3)
}
