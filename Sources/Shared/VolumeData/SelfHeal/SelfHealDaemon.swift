package import Feature
package import Formats
package import GlusterModel
import HostSystem
package import Volgen

/// Each replicated or dispersed volume has one self-heal daemon on every node that hosts its
/// bricks.
package struct SelfHealDaemon: ManagedDaemon {
    package let kind = "shd"
    package let title = "self-heal daemon"
    package let logName = "glustershd"
    package let scope = DaemonScope.volume
    package let needsConfirmedTopology = true
    /// Replaces a daemon that runs without packaging/heal-guard, because an older version started
    /// it or because the library was missing then.
    package var variant: String { PreloadLibrary.heal.path == nil ? "" : "crawl-guarded" }

    package init() {}

    package func arguments(on peer: PeerID) -> [String] {
        // Avoid the name "glustershd". A process with that name receives volumes through
        // SVC_ATTACH, and exits when it fetches its volfile again.
        ["--xlator-option", "*replicate*.node-uuid=\(peer)", "--client-pid=-6"]
    }

    package func isWanted(by volume: Volume, on peer: PeerID) -> Bool { Self.isOn(volume) }

    package static func isOn(_ volume: Volume) -> Bool {
        volume.topology.layout.isHealed && volume.options[option(of: volume)] != "off"
    }

    package static func option(of volume: Volume) -> String {
        if case .disperse = volume.topology.layout { return "cluster.disperse-self-heal-daemon" }
        return "cluster.self-heal-daemon"
    }

    package func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
        guard var graph = graphs.first else { return Volfile(xlators: []) }
        guard graph.volume.topology.layout.isHealed else {
            throw .noSelfHeal(volume: graph.volume.name)
        }
        try graph.addProtocolClients(Connection(hasCredentials: true, sendsGroups: false))
        var top = Xlator(
            graph.name, "debug/io-stats", subvolumes: try graph.addClusters(asHealer: true))
        graph.applyLogging("client", to: &top)
        graph.add(top)
        return Volfile(xlators: graph.xlators)
    }
}
