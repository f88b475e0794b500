import GlusterModel
import Networks
import Volgen

/// The network that a request comes from, and the resulting TLS policy.
struct ClientOrigin: Hashable {
    /// The name of the client's network, or nil if it is not in any.
    let network: String?
    let isServer: Bool
    /// Whether the client connects over TCP from a loopback address.
    let isLoopback: Bool
    /// Whether the client uses TLS to connect to bricks.
    let encrypts: Bool
    /// Whether the client's network requires TLS but the client is not using it.
    let isMissingTLS: Bool

    /// `servers` holds the addresses of all nodes. Nodes always use the back-end network,
    /// regardless of the address that they connect from.
    init(_ peer: RPCPeer, networks: NetworkMap, servers: Set<[UInt8]>) {
        // systemd's socket reports IPv4 addresses as IPv4-mapped IPv6 addresses.
        var found = networks.back
        isLoopback = IPAddress(bytes: peer.remote)?.isLoopback ?? false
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
        // Nodes query ports in plaintext, because gd2 does not create `secure-access`.
        let isOwn = isServer && networks.serversEncrypt
        encrypts = isOwn || peer.isEncrypted && tls != .off
        isMissingTLS = tls == .required && !encrypts
    }
}

extension VolgenContext {
    /// `certificates` is the directory of the certificates that gd2 generates.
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
        tls.plaintextSubnets = networks.plaintextSubnets?.map(\.description)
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
