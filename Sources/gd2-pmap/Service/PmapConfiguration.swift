public import Daemon

/// The settings of gd2-pmap.
public struct PmapConfiguration: DaemonConfiguration {
    public var stateDirectory = "/var/lib/gd2/pmap"
    public var storeSocket = "/run/gd2/store.sock"
    public var brickdSocket = "/run/gd2/brickd.sock"
    public var pmapSocket = "/run/gd2/pmap.sock"
    public var handoverSocket = "/run/gd2/handover.sock"
    public var localSocket = "/run/glusterd.socket"
    public var listenAddress = ""
    public var port = 24_007
    public var firstByteSeconds = 15
    public var certificateDirectory = ""
    public var brickdCertificateDirectory = "/var/lib/gd2/brickd/tls"
    public var requireEncryption = false
    public var remoteQueries = RemoteQueries.volumeInfo.rawValue
    public var callers: [String: String] = [:]

    public static let meanings = [
        "state-directory": "Directory for the local cache of the store.",
        "store-socket": "Path of gd2-store's socket.",
        "brickd-socket": "Path of gd2-brickd's socket, used to look up brick ports.",
        "pmap-socket": "Path of the socket that gd2-rest uses to list a volume's clients.",
        "handover-socket": "Path of the socket used to pass HTTP connections to gd2-rest.",
        "local-socket":
            "Path of the root-only socket from which this node's bricks and self-heal daemons "
            + "fetch their volfiles.",
        "listen-address":
            "Address to listen on for GlusterFS clients and HTTP. If empty, all IPv4 and IPv6 "
            + "addresses are used. Under systemd, the gd2-pmap-rpc socket unit overrides "
            + "this.",
        "port":
            "TCP port for GlusterFS clients and HTTP (0 to 65535; 0 selects a free port). Under "
            + "systemd, the gd2-pmap-rpc socket unit overrides this.",
        "first-byte-seconds":
            "Seconds to wait for data on a new connection before closing it (1 to 600).",
        "certificate-directory":
            "Directory with glusterfs.pem, glusterfs.key and glusterfs.ca, for clients that use "
            + "GlusterFS management encryption. If not set, gd2-pmap uses the files in "
            + "GlusterFS's default directory or, if there are none, those in "
            + "brickd-certificate-directory.",
        "brickd-certificate-directory":
            "Directory where gd2-brickd generates certificates for management encryption. "
            + "To use your own certificates, see certificate-directory.",
        "require-encryption":
            "Whether to reject GlusterFS clients that connect over TCP without management "
            + "encryption (true or false).",
        "remote-queries":
            "Which unauthenticated queries to allow from gluster --remote-host: off (no "
            + "queries), volume-info (only gluster volume info VOLUME), or all (volume-info "
            + "plus volume names, access lists, status and peers).",
        "callers":
            "Table of additional Unix users that may call gd2-pmap. Each entry maps a user to "
            + "a gd2 program, such as gd2-rest, and gives the user that program's permissions.",
    ]

    public init() {}

    public func problems() -> [String] {
        var problems: [String] = []
        for (key, path) in [
            ("state-directory", stateDirectory), ("store-socket", storeSocket),
            ("brickd-socket", brickdSocket), ("pmap-socket", pmapSocket),
            ("handover-socket", handoverSocket), ("local-socket", localSocket),
            ("brickd-certificate-directory", brickdCertificateDirectory),
        ] where !path.hasPrefix("/") {
            problems.append("\(key) \"\(path)\" is not an absolute path")
        }
        if !certificateDirectory.isEmpty, !certificateDirectory.hasPrefix("/") {
            problems.append(
                "certificate-directory \"\(certificateDirectory)\" is not an absolute path")
        }
        if !(0...65_535).contains(port) {
            problems.append("port must be between 0 and 65535, got \(port)")
        }
        if !(1...600).contains(firstByteSeconds) {
            problems.append("first-byte-seconds must be between 1 and 600, got \(firstByteSeconds)")
        }
        if RemoteQueries(rawValue: remoteQueries) == nil {
            problems.append(
                "remote-queries must be off, volume-info or all, got \"\(remoteQueries)\"")
        }
        return problems
    }
}
