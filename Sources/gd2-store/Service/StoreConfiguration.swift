public import Daemon
import LocalGRPC
import Membership

/// The settings of gd2-store.
public struct StoreConfiguration: DaemonConfiguration {
    public var stateDirectory = "/var/lib/gd2/store"
    public var storeSocket = "/run/gd2/store.sock"
    public var address = ""
    public var name = ""
    public var clientPort = 24_007
    public var nodeListen = "[::]:24008"
    public var openJoin = false
    public var probeTokenFile = "/etc/gd2/probe-token"
    public var votersMax = 5
    public var replaceVoterAfterSeconds = 600
    public var exchangeAfterRemovalSeconds = 60
    public var snapshotHours = 6
    public var witness = false
    public var glusterEvents = true
    public var brickdSocket = "/run/gd2/brickd.sock"
    public var senderSocket = "/run/gd2/sender.sock"
    public var etcdBinary = "/usr/bin/etcd"
    public var etcdctlBinary = "/usr/bin/etcdctl"
    public var etcdClientAddress = "127.0.0.1:2379"
    public var etcdPeerAddress = "0.0.0.0:2380"
    public var etcdQuotaBytes = 2 << 30
    public var etcdEndpoints: [String] = []
    public var etcdCa = ""
    public var etcdCertificate = ""
    public var etcdKey = ""
    public var etcdInsecure = false
    public var callers: [String: String] = [:]

    public static let meanings = [
        "state-directory":
            "Directory for the node's identity, certificates, etcd startup settings (role.json) "
            + "and etcd data. Pass the same path to gd2-etcd as --state-directory.",
        "store-socket":
            "Path of the socket that the other daemons and etcdctl connect to. "
            + "The path must not exceed 107 bytes.",
        "address":
            "IP address or host name that clients and volfiles use for this node, without a port "
            + "or prefix length. If empty, the first non-loopback address is used. Set the address "
            + "before you create volumes.",
        "name": "Name of this node. If empty, the host name is used.",
        "client-port":
            "TCP port (1 to 65535) that is advertised to GlusterFS clients. Set this to the "
            + "port that gd2-pmap listens on.",
        "node-listen": "HOST:PORT to listen on for mTLS connections from other nodes.",
        "gluster-events":
            "Receive events from GlusterFS processes on loopback UDP port 55555. glustereventsd "
            + "needs the same port, so disable this setting if you start glustereventsd without "
            + "systemd. If systemd starts glustereventsd, gd2-store releases the port "
            + "automatically.",
        "open-join":
            "Allow nodes to join without a pairing code or token, as glusterd and GlusterD2 do. "
            + "Anyone who can reach the node-listen port (24008 by default) can then add a node "
            + "to this cluster. If this node has no peers, they can also add this node to their "
            + "own cluster. To add a node without a code, enable open-join on both nodes.",
        "probe-token-file":
            "Path of the file with the probe token, a shared secret of at least 32 random "
            + "characters. A node with the same secret can add this node to its cluster without a "
            + "pairing code, as long as this node has no volumes or peers. Set the file's owner "
            + "to root:gd2-store and its mode to 640. The file is optional, and changes to it "
            + "take effect without a restart.",
        "voters-max":
            "Maximum number of etcd voters (nodes that count toward quorum): 3, 5 or 7. "
            + "A cluster with fewer than five nodes has at most three voters. "
            + "Only the etcd leader's value is used, so set the same value on every node.",
        "replace-voter-after-seconds":
            "Seconds to wait before replacing an unreachable etcd voter with another node. "
            + "Must be at least 10.",
        "exchange-after-removal-seconds":
            "Seconds (0 to 86400) between the removal of a node that held the CA keys "
            + "and the automatic CA rotation. Each membership change restarts "
            + "the timer, so several removals cause only one rotation. Only the etcd leader's "
            + "value is used, so set the same value on every node.",
        "snapshot-hours":
            "Hours between store snapshots (backups of the cluster's configuration), or 0 to "
            + "disable them. Each node that runs etcd keeps them "
            + "in the snapshots subdirectory of its state directory.",
        "witness":
            "Run this node as a witness, which counts toward etcd quorum but has no bricks. "
            + "A witness needs only gd2-store and gd2-etcd.",
        "brickd-socket":
            "Path of gd2-brickd's socket. Requests from other nodes are forwarded to this socket.",
        "sender-socket":
            "Path of gd2-sender's socket. gd2-sender delivers webhook events and traces.",
        "etcdctl-binary":
            "Path of etcdctl, used to restore etcd from a snapshot. If etcdutl is in the same "
            + "directory, gd2-store uses etcdutl instead.",
        "etcd-binary":
            "Path of the etcd executable. Changes to this and the other etcd settings take effect "
            + "after you restart gd2-store and then gd2-etcd.",
        "etcd-client-address": "IP:PORT where etcd listens for gd2-store.",
        "etcd-peer-address": "IP:PORT where etcd listens for other etcd members.",
        "etcd-quota-bytes":
            "Maximum size of the etcd database in bytes. Must be at least 67108864 (64 MiB).",
        "callers":
            "Table of additional Unix users that may connect to gd2-store. Each entry maps a "
            + "user to a gd2 program, such as gd2-rest, and gives the user that program's "
            + "permissions.",
    ].merging(externalMeanings) { own, _ in own }

    public init() {}

    public func problems() -> [String] {
        var problems: [String] = []
        let paths = [
            ("state-directory", stateDirectory), ("store-socket", storeSocket),
            ("probe-token-file", probeTokenFile),
        ]
        for (key, path) in paths where !path.hasPrefix("/") {
            problems.append("\(key) \"\(path)\" is not an absolute path")
        }
        if storeSocket.utf8.count > 107 {
            problems.append("store-socket \"\(storeSocket)\" is longer than 107 bytes")
        }
        if !(1...65_535).contains(clientPort) {
            problems.append("client-port must be between 1 and 65535, got \(clientPort)")
        }
        if ![3, 5, 7].contains(votersMax) {
            problems.append("voters-max must be 3, 5 or 7, got \(votersMax)")
        }
        if replaceVoterAfterSeconds < 10 {
            problems.append(
                "replace-voter-after-seconds must be at least 10, got \(replaceVoterAfterSeconds)")
        }
        if !(0...86_400).contains(exchangeAfterRemovalSeconds) {
            problems.append(
                "exchange-after-removal-seconds must be between 0 and 86400, got "
                    + "\(exchangeAfterRemovalSeconds)"
            )
        }
        if snapshotHours < 0 {
            problems.append("snapshot-hours must be at least 0, got \(snapshotHours)")
        }
        problems += addressProblems()
        if etcdQuotaBytes < 64 << 20 {
            problems.append(
                "etcd-quota-bytes must be at least 67108864 (64 MiB), got \(etcdQuotaBytes)")
        }
        for (user, program) in callers where !AccessTable.programs.contains(program) {
            let known = AccessTable.programs.sorted().joined(separator: ", ")
            problems.append(
                "the callers setting has an invalid program \"\(program)\" for user \(user): "
                    + "expected one of \(known)"
            )
        }
        return problems + externalProblems()
    }

    var membership: MembershipSettings {
        MembershipSettings(
            votersMax: votersMax, replaceAfter: .seconds(replaceVoterAfterSeconds))
    }
}
