import FeatureModel
import GlusterModel
import Networks
import RESTAPI

/// How the servers present a gateway to clients.
struct GatewayIdentity {
    let id: String
    let name: ExportName
    let address: FloatingAddress
}

/// Everything that a node needs to run a gateway. It is one file, so that a change is atomic.
/// Agent/config.py reads it.
struct GatewayBundle: Hashable, Sendable, Codable {
    let id: String
    let revision: Int64
    let node: PeerID
    let nodes: [PeerID]
    let moves: Int
    let address: FloatingAddress
    let interface: String
    /// The exports to serve.
    private(set) var exports: [Export]
    /// The exports of stopped volumes. An older agent, which keeps running after an upgrade, treats
    /// them as deleted.
    private(set) var paused: [Export]?
    /// The servers' configuration files, by name.
    private(set) var files: [String: String]

    /// Returns nil unless `peer` is a node of the gateway.
    init?(_ gateway: ExportGateway, in records: ExportRecords, on peer: PeerID) {
        guard let rank = gateway.members.firstIndex(where: { $0.peer == peer }) else { return nil }
        (id, revision, moves) = ("\(gateway.id)", gateway.revision, gateway.moves)
        (node, nodes) = (peer, gateway.members.map(\.peer))
        (address, interface) = (gateway.address, gateway.members[rank].interface)
        exports = records.exports(of: gateway)
        let users = records.users.values.sorted { $0.name < $1.name }
        files = exports.contains(where: \.smb) ? SambaConfig.accounts(users) : [:]
        if exports.contains(where: \.smb) { files["sid"] = SambaConfig.sid(gateway.id) }
        files["keepalived.conf"] = Self.keepalived(gateway, rank: rank)
        pause(volumes: [])
    }

    var allExports: [Export] { (exports + (paused ?? [])).sorted { $0.name < $1.name } }

    /// Pauses the exports of `volumes`, and resumes all others.
    mutating func pause(volumes: Set<VolumeName>) {
        let all = allExports
        guard let name = all.first?.gateway else { return }
        exports = all.filter { !volumes.contains($0.volume) }
        paused = exports.count == all.count ? nil : all.filter { volumes.contains($0.volume) }
        let gateway = GatewayIdentity(id: id, name: name, address: address)
        let (nfs, smb) = (exports.filter(\.nfs), exports.filter(\.smb))
        files["ganesha.conf"] = nfs.isEmpty ? nil : GaneshaConfig.text(gateway, nfs)
        files["smb.conf"] = smb.isEmpty ? nil : SambaConfig.text(gateway, smb)
    }

    func ports(of name: String) -> [FirewallPort] {
        [(2_049, "NFS", allExports.filter(\.nfs)), (445, "SMB", allExports.filter(\.smb))]
            .filter { !$2.isEmpty }.map { port, title, exports in
                let isOpen = exports.contains { $0.clients.isEmpty }
                let subnets = Set(exports.flatMap(\.clients).map(\.description))
                return FirewallPort(
                    port: port, use: "\(title) of gateway \(name)",
                    from: isOpen ? [] : subnets.sorted())
            }
    }

    /// keepalived.conf(5). keepalived only elects a node. In a partition it elects several, so the
    /// agent adds the address, and only while it holds the lease.
    private static func keepalived(_ gateway: ExportGateway, rank: Int) -> String {
        let (own, directory) = (gateway.members[rank], GatewayFiles.run(gateway.name) + "/private")
        // A single node needs a peer too, or keepalived would send multicast advertisements.
        let others = gateway.members.filter { $0 != own || gateway.members.count == 1 }
        // VRRP for IPv6 requires a link-local address (RFC 5798, 5.2.9).
        let placeholder =
            "    virtual_ipaddress {\n"
            + "        fe80::6764:32:\(gateway.routerID)/128 preferred_lft 0\n    }\n"
        return """
            global_defs {
                vrrp_notify_fifo \(directory)/vrrp
            }
            track_file agent {
                file "\(directory)/priority"
                weight 1
            }
            vrrp_instance gateway {
                interface \(own.interface)
                virtual_router_id \(gateway.routerID)
                priority \(49 - rank)
                advert_int 1
                unicast_src_ip \(own.address)
                unicast_peer {
            \(others.map { "        " + $0.address }.joined(separator: "\n"))
                }
                track_file {
                    agent
                }
            \(gateway.address.host.isIPv4 ? "" : placeholder)}

            """
    }
}
