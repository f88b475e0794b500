import Formats
import GlusterModel

/// The access rules of every process that serves files: bricks, snapd and gfproxyd.
extension GraphBuilder {
    /// No client has this address. GlusterFS would try to resolve `none` as a host name.
    private static let unusedAddress = "0.0.0.0"

    /// Admits the nodes' own mounts and daemons to the xlator `served`.
    func applyLogin(for served: String, to server: inout Xlator) {
        let credentials = context.credentials
        server["auth.login.\(served).allow"] = credentials.username
        server["auth.login.\(credentials.username).password"] = credentials.password
        server["auth-path"] = served
    }

    /// Writes the rules for all other clients. Unlike a brick, a daemon never has a TLS port in
    /// addition to its plaintext port.
    func applyAccess(for served: String, isDaemon: Bool, to server: inout Xlator) {
        if volume.isSharedStorage { server["strict-auth-accept"] = "true" }
        let clients = volume.accessRules.isClosed ? ownClients : listedClients(isDaemon: isDaemon)
        server["auth.login.\(served).ssl-allow"] = clients.names
        server["auth.addr.\(served).allow"] = ClientAddresses.withoutNetworks(clients.addresses)
        server["auth.addr.\(served).reject"] = set("auth.reject")
            .map(ClientAddresses.withoutNetworks)
        guard isDaemon else { return }
        // A brick gets these from the option map.
        for option in ["root-squash", "all-squash", "anonuid", "anongid"] {
            server[option] = set("server.\(option)")
        }
    }

    /// A client in `names` needs no allowed address, so if networks require TLS, `addresses` covers
    /// only plaintext clients. If the volume has only an address list, it applies to all clients.
    /// Over TLS, the nodes' passwords are ignored (GlusterFS login.c, `gf_auth`).
    private func listedClients(isDaemon: Bool) -> (names: String?, addresses: String) {
        let (names, spec) = (set("auth.ssl-allow"), value("auth.allow") ?? "*")
        let allow = context.limit.map { ClientAddresses.limited(spec, to: $0.ranges) } ?? spec
        let servers = context.tls.serverRanges
        if isDaemon, !isOn("server.ssl"), let ranges = context.tls.plaintextSubnets {
            return (names, ClientAddresses.limited(allow, to: ranges))
        }
        guard context.tls.isBricks, let ranges = context.tls.plaintextSubnets,
            names != nil || spec == "*" && context.limit?.hasTLS != false
        else { return (names, ClientAddresses.adding(servers, allow)) }
        let own = servers.isEmpty ? "" : ",\(Self.serverPrefix)*"
        return (names.map { $0 + own } ?? "*", ClientAddresses.limited(allow, to: ranges))
    }

    /// Nodes that use TLS are identified by name if gd2 issued their certificates, and otherwise by
    /// address. The names must replace `*`, because a running brick keeps an option that is removed
    /// (GlusterFS server-handshake.c, `server_setvolume`).
    private var ownClients: (names: String?, addresses: String) {
        let (names, tls) = (set("auth.ssl-allow"), context.tls)
        let hasKnownNames: Bool = tls.certificates != nil && set("ssl.own-cert") == nil
        guard tls.isBricks, tls.plaintextSubnets != nil,
            names != nil || hasKnownNames || tls.serverRanges.isEmpty
        else { return (names, ClientAddresses.adding(tls.serverRanges, Self.unusedAddress)) }
        let own = "\(Self.serverPrefix)*"
        return (names.map { "\($0),\(own)" } ?? own, Self.unusedAddress)
    }
}
