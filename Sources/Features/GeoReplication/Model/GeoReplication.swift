package import Feature
import StoreSchema

extension Feature {
    /// Copies of volumes at other sites.
    package static let geoReplication = Feature(
        name: GeoSessions.kind, gate: .geoReplication, daemons: [GeoWorkers(), UserMount()])
}

extension FeatureGate {
    /// Older programs start no workers, and keep no records of features.
    static let geoReplication = FeatureGate("geo-replication", schema: 3)
}
