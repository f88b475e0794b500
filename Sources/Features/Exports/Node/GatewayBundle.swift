import FeatureModel
import GlusterModel
import Networks
import RESTAPI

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
    let exports: [Export]
    /// The servers' configuration files, by name.
    let files: [String: String]

    /// Returns nil unless `peer` is a node of the gateway.
    init?(_ gateway: ExportGateway, in records: ExportRecords, on peer: PeerID) {
        guard let rank = gateway.members.firstIndex(where: { $0.peer == peer }) else { return nil }
        (id, revision, moves) = ("\(gateway.id)", gateway.revision, gateway.moves)
        (node, nodes) = (peer, gateway.members.map(\.peer))
        (address, interface) = (gateway.address, gateway.members[rank].interface)
        exports = records.exports(of: gateway)
        let (nfs, smb) = (exports.filter(\.nfs), exports.filter(\.smb))
        let users = records.users.values.sorted { $0.name < $1.name }
        var files = smb.isEmpty ? [:] : SambaConfig.files(gateway, smb, users)
        if !nfs.isEmpty { files["ganesha.conf"] = GaneshaConfig.text(gateway, nfs) }
        files["keepalived.conf"] = Self.keepalived(gateway, rank: rank)
        self.files = files
    }

    func ports(of name: String) -> [FirewallPort] {
        [(2_049, "NFS", exports.filter(\.nfs)), (445, "SMB", exports.filter(\.smb))]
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
