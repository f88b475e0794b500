import GlusterModel
import Networks
import Volgen

/// Where a request comes from, and what follows from that.
struct ClientOrigin: Hashable {
    /// The name of its network; nil: it is in none.
    let network: String?
    let isServer: Bool
    /// Whether it speaks TLS with bricks.
    let encrypts: Bool
    /// Whether its network requires TLS, and it speaks none.
    let lacksTLS: Bool

    /// `servers`: the addresses of all nodes. These use their own network, wherever they ask from.
    init(_ peer: RPCPeer, networks: NetworkMap, servers: Set<[UInt8]>) {
        // systemd's socket shows IPv4 addresses in the form of IPv6.
        var found = networks.back
        if let remote = IPAddress(bytes: peer.remote), let own = IPAddress(bytes: peer.own) {
            isServer = remote.isLoopback || servers.contains(remote.bytes)
            if !isServer || found == nil {
                found = networks.network(ofClientAt: remote, reaching: own)
            }
        } else {
            isServer = true
        }
        network = found?.name
        let tls = found?.tls ?? .off
        // Servers ask for ports in the clear: `secure-access` is not gd2's to make.
        let isOwn = isServer && networks.serversEncrypt
        encrypts = isOwn || peer.isEncrypted && tls != .off
        lacksTLS = tls == .required && !encrypts
    }
}

extension VolgenContext {
    /// `certificates`: the folder of those that gd2 makes.
    mutating func apply(
        _ networks: NetworkMap, toBrickOf volume: Volume, hasTLS: Bool, certificates: String?
    ) {
        limit = volume.allowedNetworks.map { names in
            let allowed = names.compactMap { networks[$0] }
            return NetworkLimit(
                ranges: allowed.flatMap { $0.subnets + $0.clients }.map(\.description),
                hasTLS: allowed.contains { $0.tls != .off })
        }
        guard hasTLS else { return }
        tls.isBricks = true
        tls.certificates = certificates
        tls.rangesInClear = networks.rangesInClear?.map(\.description)
        if networks.serversEncrypt {
            tls.serverRanges = networks.back?.subnets.map(\.description) ?? []
        }
    }

    /// Volumes with `server.ssl` use the administrator's certificates.
    mutating func apply(_ origin: ClientOrigin, toClientOf volume: Volume, certificates: String?) {
        tls.isClients = origin.encrypts
        if origin.isServer, origin.encrypts, !volume.encryptsAll { tls.certificates = certificates }
    }
}
