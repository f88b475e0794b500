package import Feature
package import StoreSchema

extension Feature {
    /// Point-in-time snapshots of volumes.
    package static let snapshots = Feature(
        name: Snapshot.feature, gate: .snapshots, daemons: [SnapshotDaemon()])
}

extension FeatureGate {
    /// Older versions neither support the snapshot steps nor store feature records.
    package static let snapshots = FeatureGate("snapshots", schema: 3)
}
