package import Feature
import StoreSchema

extension Feature {
    /// Replicates volumes to other sites.
    package static let geoReplication = Feature(
        name: GeoSessions.kind, gate: .geoReplication, daemons: [GeoWorkers(), UserMount()])
}

extension FeatureGate {
    /// Older versions neither start workers nor store feature records.
    static let geoReplication = FeatureGate("geo-replication", schema: 3)
}
