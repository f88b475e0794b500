public import GlusterModel
public import RESTAPI

/// What gd2-rest asks of its own node's gd2-brickd, which holds the authority of GlusterFS's
/// certificates.
public enum CertificateQuestion {
    public struct Order: Hashable, Sendable, Codable {
        /// Of the client.
        public var name: String
        /// The generations of the CAs that it is to trust. The last one signs.
        public var trusted: [Int]

        public init(name: String, trusted: [Int]) {
            self.name = name
            self.trusted = trusted
        }
    }

    public static let issue = NodeAction<Order, CertificateInfo>(
        "certificates.issue", from: .ownNode)
}

/// What gd2-rest asks about firewalls.
public enum FirewallQuestion {
    /// The ports that others have to reach. The argument says nothing.
    public static let ports = NodeQuery<Bool, [FirewallPort]>("firewall.ports")
}

/// What gd2-rest asks of all nodes before a webhook is relied on.
public enum WebhookQuestion {
    /// Sends it from that node; the status that the receiver answers.
    public static let send = NodeAction<WebhookPost, Int>("webhooks.send")
}

/// What the doctor asks of a node beside its state.
public enum HostQuestion {
    /// Whether a time service keeps its clock; nil: nobody there can say it. The argument says
    /// nothing.
    public static let clock = NodeQuery<Bool, Bool?>("host.clock")
    /// Which of these ports of other nodes it does not reach.
    public static let blocked = NodeQuery<[PeerPort], [PeerPort]>("host.blocked")
}

/// What gd2-rest asks to restart bricks one at a time.
public enum RestartQuestion {
    public struct Subject: Hashable, Sendable, Codable {
        public var volume: VolumeID
        /// As the asking node knows them. The other waits a moment to see the same.
        public var clusterOptions: [String: String]

        public init(volume: VolumeID, clusterOptions: [String: String]) {
            self.volume = volume
            self.clusterOptions = clusterOptions
        }
    }

    /// The volume's bricks that serve clients on the node, by index.
    public static let bricks = NodeQuery<Subject, [Int: RunningBrick]>("restarts.bricks")
    /// Restarts those of these bricks that need it, without waiting.
    public static let restart = NodeAction<[VolumeID: [Int]], Bool>("restarts.restart")
}

public struct RunningBrick: Hashable, Sendable, Codable {
    public var onlineSeconds: Int64
    public var clients: Int
    public var needsRestart: Bool

    public init(onlineSeconds: Int64, clients: Int, needsRestart: Bool) {
        self.onlineSeconds = onlineSeconds
        self.clients = clients
        self.needsRestart = needsRestart
    }
}

/// What holds the cluster's op-version back. The arguments say nothing.
public enum OpVersionQuestion {
    /// The highest that the node's GlusterFS knows.
    public static let installed = NodeQuery<Bool, Int>("op-version.installed")
    /// The installed version, such as `11.1`.
    public static let version = NodeQuery<Bool, String>("op-version.version")
    /// The clients of its bricks.
    public static let clients = NodeQuery<Bool, [OpVersionInfo.Holder]>("op-version.clients")
}

/// What gd2-pmap tells gd2-brickd about the order of starts.
public enum StartQuestion {
    /// A client waits for the brick of this name.
    public static let hurry = NodeAction<String, Bool>("starts.hurry", from: .pmap)
}

/// The state of a directory that is a brick, or is about to become one.
public enum DirectoryState: String, Sendable, Codable {
    case missing, empty, populated, unreadable

    public static let question = NodeQuery<BrickPath, DirectoryState>("bricks.directory")
}

/// What gd2-rest checks before it copies a volume's bricks.
public enum MigrationQuestion {
    /// The kind of volume task that moves files.
    public static let task = "rebalance"
    /// Whether the node is still moving files of the volume.
    public static let isRunning = NodeQuery<VolumeID, Bool>("rebalance.is-running")
}

/// Checks whether the processes of a node have accepted their current volfiles.
public enum VolfileQuestion {
    public struct Subject: Hashable, Sendable, Codable {
        /// Nil checks all volumes, and omits processes that have been unresponsive only briefly.
        public var volume: VolumeID?
        /// The node first waits for this revision of the volume.
        public var revision: Int64

        public init(volume: VolumeID? = nil, revision: Int64 = 0) {
            self.volume = volume
            self.revision = revision
        }

        /// How long the node keeps trying. A process takes 3 s to reconnect to gd2-pmap.
        public var timeLimit: Duration { .seconds(volume == nil ? 2 : 5) }
    }

    public static let problems = NodeQuery<Subject, [VolfileProblem]>("volfiles.problems")
}
