import Feature
import FeatureModel
import Formats
import GlusterModel
import Testing
import Volgen

/// Daemons for which glusterd also writes volfiles.
enum Daemons {
    /// Returns the feature daemon of the given kind.
    static func named(_ kind: String) throws -> any ManagedDaemon {
        try #require(Features.all.flatMap(\.daemons).first { $0.kind == kind })
    }

    /// Returns the volfile that glusterd names `file`. It includes only volumes that use the
    /// daemon.
    static func volfile(
        _ file: String, _ graphs: [GraphBuilder], on node: PeerID
    ) throws -> Volfile? {
        let daemon: any ManagedDaemon
        switch file {
        case "quotad.vol":
            return try GraphBuilder.quotad(graphs.filter { $0.isOn("features.quota") })
        case "bitd-server.vol": daemon = try named("bitd")
        case "scrub-server.vol": daemon = try named("scrub")
        default: return nil
        }
        return try daemon.volfile(
            graphs.filter { daemon.isWanted(by: $0.volume, on: node) }, on: node)
    }
}
