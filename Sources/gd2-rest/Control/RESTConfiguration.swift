public import Daemon
import Networks

/// The settings of gd2-rest.
public struct RESTConfiguration: DaemonConfiguration {
    public var stateDirectory = "/var/lib/gd2/rest"
    public var storeSocket = "/run/gd2/store.sock"
    public var brickdSocket = "/run/gd2/brickd.sock"
    public var pmapSocket = "/run/gd2/pmap.sock"
    public var restSocket = "/run/gd2/rest.sock"
    public var handoverSocket = "/run/gd2/handover.sock"
    public var tasksSocket = "/run/gd2/rest/tasks.sock"
    public var adminGroup = "gluster"
    public var convergenceSeconds = 20
    public var tlsCertificate = ""
    public var tlsKey = ""
    public var tlsClientCa = ""
    public var metricsAllow: [String] = []
    public var metricsFolder = "/run/gd2"
    public var pluginFolder = "/run/gd2/plugins"
    public var xlatorFolder = ""

    public static let meanings = [
        "state-directory": "Folder of the last view of the store, the certificate for HTTPS, the "
            + "secret of tokens and the cache of option tables.",
        "store-socket": "gd2-store's socket.",
        "brickd-socket": "gd2-brickd's socket.",
        "pmap-socket": "gd2-pmap's socket, for the clients of a volume.",
        "rest-socket": "The socket of glustercli and other local callers.",
        "handover-socket": "Where gd2-pmap hands HTTP connections over.",
        "tasks-socket": "The socket on which gd2-brickd lists and starts gd2-rest's tasks.",
        "admin-group": "Unix group whose members may do everything on rest-socket; root and "
            + "gd2-rest's own user always may.",
        "convergence-seconds": "Seconds, 1 to 600, that start and stop of a volume wait for its "
            + "bricks; above 60 the limit of a request comes first.",
        "tls-certificate": "PEM file of the certificate for HTTPS, goes with tls-key; empty: one "
            + "of our own. What stands in the file is read again at a reload.",
        "tls-key": "PEM file of its key.",
        "tls-client-ca": "PEM file of the CA whose client certificates are accepted over HTTPS, "
            + "for the user in their common name; empty: none are.",
        "metrics-allow": "Subnets or addresses that may read /metrics without a token.",
        "metrics-folder": "Folder of the daemons' sockets for metrics, such as store-metrics.sock.",
        "plugin-folder": "Folder in which plugins listen, each on NAME.sock.",
        "xlator-folder": "GlusterFS's folder of libraries, which holds xlator; empty: the newest "
            + "that is installed.",
    ]

    public init() {}

    public func problems() -> [String] {
        var problems: [String] = []
        for (key, path) in [
            ("state-directory", stateDirectory), ("store-socket", storeSocket),
            ("brickd-socket", brickdSocket), ("pmap-socket", pmapSocket),
            ("rest-socket", restSocket), ("handover-socket", handoverSocket),
            ("metrics-folder", metricsFolder), ("plugin-folder", pluginFolder),
            ("tasks-socket", tasksSocket),
        ] where !path.hasPrefix("/") {
            problems.append("\(key) \"\(path)\" must be an absolute path")
        }
        if !(1...600).contains(convergenceSeconds) {
            problems.append("convergence-seconds must be 1 to 600, not \(convergenceSeconds)")
        }
        if !xlatorFolder.isEmpty, !xlatorFolder.hasPrefix("/") {
            problems.append("xlator-folder \"\(xlatorFolder)\" must be an absolute path")
        }
        if tlsCertificate.isEmpty != tlsKey.isEmpty {
            problems.append("tls-certificate and tls-key must be set together")
        }
        for text in metricsAllow {
            do { _ = try Subnet(text) } catch { problems.append("metrics-allow: \(error)") }
        }
        return problems
    }
}
