import Feature
import Formats
import GlusterModel
import Volgen

/// One self-heal daemon for each volume that keeps copies, on each node with a brick of it.
struct SelfHealDaemon: ManagedDaemon {
    let kind = "shd"
    let title = "self-heal daemon"
    let logName = "glustershd"
    let scope = DaemonScope.volume
    let needsConfirmedTopology = true

    func arguments(on peer: PeerID) -> [String] {
        // Not "glustershd": a process of that name takes volumes by SVC_ATTACH and ends when it
        // fetches its volfile again.
        ["--xlator-option", "*replicate*.node-uuid=\(peer)", "--client-pid=-6"]
    }

    func isWanted(by volume: Volume, on peer: PeerID) -> Bool { Self.isOn(volume) }

    static func isOn(_ volume: Volume) -> Bool {
        volume.topology.layout.isHealed && volume.options[option(of: volume)] != "off"
    }

    static func option(of volume: Volume) -> String {
        if case .disperse = volume.topology.layout { return "cluster.disperse-self-heal-daemon" }
        return "cluster.self-heal-daemon"
    }

    func volfile(_ graphs: [GraphBuilder], on peer: PeerID) throws(VolgenError) -> Volfile {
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
