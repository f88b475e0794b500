/// The command line of one etcd member.
public struct EtcdArguments: Sendable {
    public var name: String
    public var clusterToken: String
    public var dataDirectory: String
    /// The loopback `host:port` that gd2-store connects to.
    public var clientAddress: String
    /// The `host:port` to listen on for other members.
    public var peerListenAddress: String
    /// The `https://host:port` that is advertised to other members.
    public var peerURL: String
    /// `NAME=URL` of all members, including this one. etcd reads it only on its first start.
    public var initialCluster: [String]
    /// Whether the member joins an existing cluster, to which it has already been added.
    public var joins: Bool
    /// Whether it is the only node of its cluster.
    public var isAlone: Bool
    public var quotaBytes: Int
    /// For gd2-store's connections.
    public var certificates: EtcdCertificates
    /// The directory with `peer.pem` and `peer.key`, for connections between members. It also holds
    /// the file named by `peerTrust`, which lists the CAs trusted for other members.
    public var peerCertificates: String
    public var peerTrust: String

    public init(
        name: String, clusterToken: String, dataDirectory: String, clientAddress: String,
        peerListenAddress: String, peerURL: String, initialCluster: [String], joins: Bool,
        isAlone: Bool, quotaBytes: Int, certificates: EtcdCertificates, peerCertificates: String,
        peerTrust: String
    ) {
        self.name = name
        self.clusterToken = clusterToken
        self.dataDirectory = dataDirectory
        self.clientAddress = clientAddress
        self.peerListenAddress = peerListenAddress
        self.peerURL = peerURL
        self.initialCluster = initialCluster
        self.joins = joins
        self.isAlone = isAlone
        self.quotaBytes = quotaBytes
        self.certificates = certificates
        self.peerCertificates = peerCertificates
        self.peerTrust = peerTrust
    }

    static let logToStderr = "--log-outputs=stderr"
    /// Logs each line with its own priority (etcd's pkg/logutil/zap_journal.go). With this flag,
    /// etcd fails to start if the journal is unavailable.
    static let logToJournal = "--log-outputs=systemd/journal"
    static let dataFlag = "--data-dir="
    public static let peerTrustFlag = "--peer-trusted-ca-file="

    /// How many revisions a watch may fall behind before it must list again.
    public static let retainedRevisions: Int64 = 10_000

    /// A single member waits for an uncontested election before it serves, so its timeout is short.
    /// Larger clusters keep etcd's default of 1,000 ms, with as few heartbeats as etcd allows
    /// (embed/config.go, `Validate`), because heartbeats are most of an idle member's cost.
    private var times: [String] {
        let electionMs = isAlone ? 250 : 1_000
        return ["--heartbeat-interval=\(electionMs / 5)", "--election-timeout=\(electionMs)"]
    }

    public var arguments: [String] {
        [
            "--name=\(name)", "\(Self.dataFlag)\(dataDirectory)",
            "--listen-client-urls=https://\(clientAddress)",
            "--advertise-client-urls=https://\(clientAddress)",
            "--listen-peer-urls=https://\(peerListenAddress)",
            "--initial-advertise-peer-urls=\(peerURL)",
            "--initial-cluster=\(initialCluster.joined(separator: ","))",
            "--initial-cluster-token=\(clusterToken)",
            "--initial-cluster-state=\(joins ? "existing" : "new")",
            "--client-cert-auth=true", "--trusted-ca-file=\(certificates.path("client-ca.pem"))",
            "--cert-file=\(certificates.path("server.pem"))",
            "--key-file=\(certificates.path("server.key"))",
            "--peer-client-cert-auth=true",
            "\(Self.peerTrustFlag)\(peerCertificates)/\(peerTrust)",
            "--peer-cert-file=\(peerCertificates)/peer.pem",
            "--peer-key-file=\(peerCertificates)/peer.key",
            "--auto-compaction-mode=revision",
            "--auto-compaction-retention=\(Self.retainedRevisions)",
            "--quota-backend-bytes=\(quotaBytes)", "--logger=zap", Self.logToStderr,
            "--log-level=warn",
            // Otherwise a partitioned member deposes the leader when it returns, and writes fail.
            "--pre-vote=true",
        ] + times
    }
}
