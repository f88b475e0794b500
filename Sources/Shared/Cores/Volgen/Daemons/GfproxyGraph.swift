import Formats
import GlusterModel

extension GraphBuilder {
    /// The graph of gfproxyd: a client's graph that is served to others.
    mutating func addGfproxyServer() throws(VolgenError) {
        let connection = Connection(hasCredentials: true, sendsGroups: true)
        addDistribute(over: try addSubvolumes(over: connection))
        addClientFeatures()
        // write-behind belongs in the mount, where write errors must be reported.
        addPerformance { $0 != "write-behind" }
        let top = "gfproxyd-\(name)"
        addClientTop(connection, named: top)
        stack("protocol/server") { $1.applyServedName(top, to: &$0) }
    }

    /// Adds the graph of gfproxyd with the volume's access rules. The bricks trust gfproxyd, so
    /// they cannot apply these rules to its clients.
    public mutating func addRestrictedGfproxyServer() throws(VolgenError) {
        try addGfproxyServer()
        var server = xlators.removeLast()
        let top = "gfproxyd-\(name)"
        var allow = value("auth.allow") ?? "*"
        if let limit = context.limit { allow = ClientAddresses.limited(allow, to: limit.ranges) }
        // gfproxyd has no separate TLS port, so networks that require TLS are denied access.
        if !isOn("server.ssl"), let ranges = context.tls.plaintextSubnets {
            allow = ClientAddresses.limited(allow, to: ranges)
        }
        applyTLS(to: &server)
        server["auth.login.\(top).ssl-allow"] = set("auth.ssl-allow")
        server["auth.addr.\(top).allow"] = ClientAddresses.withoutNetworks(allow)
        server["auth.addr.\(top).reject"] = set("auth.reject").map(ClientAddresses.withoutNetworks)
        xlators.append(server)
    }

    /// The graph of a mount that connects to gfproxyd instead of the bricks.
    mutating func addGfproxyClient(isTrusted: Bool) {
        let connection = Connection(hasCredentials: isTrusted, sendsGroups: true)
        add(
            protocolClient(
                "\(name)-gfproxy-client", to: nil, "gfproxyd-\(name)", connection))
        addClientFeatures()
        stack("features/quiesce")
        addPerformance { $0 == "write-behind" }
        addClientTop(connection)
    }

    /// Configures client authentication for a daemon that serves one graph.
    func applyServedName(_ served: String, to server: inout Xlator) {
        let credentials = context.credentials
        server["transport-type"] = "tcp"
        server["auth.login.\(served).allow"] = credentials.username
        server["auth.login.\(credentials.username).password"] = credentials.password
        server["auth-path"] = served
    }
}
