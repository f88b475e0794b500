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

    /// The graph of a mount that connects to gfproxyd instead of the bricks.
    mutating func addGfproxyClient() {
        let connection = Connection(hasCredentials: true, sendsGroups: true)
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
