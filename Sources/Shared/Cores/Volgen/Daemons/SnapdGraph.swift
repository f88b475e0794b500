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
        applyLogin(for: top.name, to: &server)
        applyAccess(for: top.name, isDaemon: true, to: &server)
        add(server)
    }
}
