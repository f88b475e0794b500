import Formats
import GlusterModel

extension GraphBuilder {
    /// The graph of snapd, which serves this volume's snapshots. The option map does not apply.
    public mutating func addSnapd() {
        var view = Xlator("\(name)-snapview-server", "features/snapview-server")
        view["volname"] = name
        add(view)
        let threads = Xlator(
            "\(name)-io-threads", "performance/io-threads", subvolumes: [view.name])
        add(threads)
        var top = Xlator("snapd-\(name)", "debug/io-stats", subvolumes: [threads.name])
        applyLogging("brick", to: &top)
        add(top)
        var server = Xlator("\(name)-server", "protocol/server", subvolumes: [top.name])
        server["transport-type"] = "tcp"
        if isOn("server.ssl") { server["transport.socket.ssl-enabled"] = "true" }
        applyTLS(to: &server)
        applyServedName(top.name, to: &server)
        // It has no second port, so networks that require TLS are kept out.
        let allow = value("auth.allow") ?? "*"
        let ranges = isOn("server.ssl") ? nil : context.tls.plaintextSubnets
        server["auth.addr.\(top.name).allow"] =
            ranges.map { ClientAddresses.limited(allow, to: $0) }
            ?? ClientAddresses.withoutNetworks(allow)
        server["auth.addr.\(top.name).reject"] = set("auth.reject")
            .map(ClientAddresses.withoutNetworks)
        add(server)
    }
}
