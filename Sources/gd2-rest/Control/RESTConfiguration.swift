public import Daemon
import GlusterModel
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
    public var tlsNames: [String] = []
    public var requireHttps = false
    public var metricsAllow: [String] = []
    public var metricsFolder = "/run/gd2"
    public var pluginFolder = "/run/gd2/plugins"
    public var xlatorFolder = ""

    public static let meanings = [
        "state-directory":
            "Directory for the HTTPS certificate, the secret that signs REST tokens, and local "
            + "caches of the store (etcd) and of the list of GlusterFS volume options.",
        "store-socket": "Path of gd2-store's socket.",
        "brickd-socket": "Path of gd2-brickd's socket.",
        "pmap-socket": "Path of gd2-pmap's socket, used to list a volume's clients.",
        "rest-socket": "Socket on which gd2-rest serves glustercli and other local callers.",
        "handover-socket":
            "Socket through which gd2-pmap passes incoming HTTP connections to gd2-rest.",
        "tasks-socket":
            "Socket on which gd2-rest accepts requests to list and run its background tasks "
            + "(glustercli task).",
        "admin-group":
            "Unix group whose members have full access through rest-socket. Root and the user "
            + "that runs gd2-rest always have full access.",
        "convergence-seconds":
            "Seconds (1 to 600) that gd2 waits for the bricks when starting or stopping a volume. "
            + "The command itself returns within 60 seconds; a longer operation continues as "
            + "a background job (see glustercli job list).",
        "tls-certificate":
            "PEM file with the HTTPS certificate. Requires tls-key. If empty, gd2-rest issues "
            + "a certificate from the cluster's HTTPS CA. The file is reread every minute.",
        "tls-key": "PEM file with the private key for tls-certificate.",
        "tls-client-ca":
            "PEM file with the CA for HTTPS client certificates. A certificate's common name "
            + "identifies the user. If empty, client certificates are not accepted.",
        "tls-names":
            "Additional host names and addresses for the certificate that gd2-rest issues, such "
            + "as those of a load balancer.",
        "require-https": "Refuse plain HTTP requests over TCP, except for /ping and /ready.",
        "metrics-allow": "Subnets or addresses that may read /metrics without a token.",
        "metrics-folder":
            "Directory that contains the daemons' metrics sockets, such as store-metrics.sock.",
        "plugin-folder": "Directory that contains the plugins' sockets, each named NAME.sock.",
        "xlator-folder":
            "GlusterFS library directory that contains the xlator subdirectory. If empty, the "
            + "newest installed version is used.",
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
            problems.append(
                "convergence-seconds must be between 1 and 600, got \(convergenceSeconds)")
        }
        if !xlatorFolder.isEmpty, !xlatorFolder.hasPrefix("/") {
            problems.append("xlator-folder \"\(xlatorFolder)\" must be an absolute path")
        }
        if tlsCertificate.isEmpty != tlsKey.isEmpty {
            problems.append("tls-certificate and tls-key must be set together")
        }
        for text in tlsNames where HostAddress(typed: text) == nil {
            problems.append("invalid tls-names entry \"\(text)\": \(HostAddress.expected)")
        }
        for text in metricsAllow {
            do { _ = try Subnet(text) } catch { problems.append("metrics-allow: \(error)") }
        }
        return problems
    }
}
