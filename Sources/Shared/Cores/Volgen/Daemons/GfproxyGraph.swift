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
        stack("protocol/server") {
            $0["transport-type"] = "tcp"
            $1.applyLogin(for: top, to: &$0)
        }
    }

    /// Adds the graph of gfproxyd with the volume's access rules. The bricks trust gfproxyd, so
    /// they cannot apply these rules to its clients.
    public mutating func addRestrictedGfproxyServer() throws(VolgenError) {
        try addGfproxyServer()
        var server = xlators.removeLast()
        applyTLS(to: &server)
        applyAccess(for: "gfproxyd-\(name)", isDaemon: true, to: &server)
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
}
