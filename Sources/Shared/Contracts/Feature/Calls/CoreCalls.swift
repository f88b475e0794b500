public import GlusterModel
public import RESTAPI

/// Calls from gd2-rest to the local gd2-brickd, which holds the CA for GlusterFS certificates.
public enum CertificateCalls {
    public struct Order: Hashable, Sendable, Codable {
        /// The client's name.
        public var name: String
        /// The CA generations that the client will trust. The last one signs.
        public var trusted: [Int]

        public init(name: String, trusted: [Int]) {
            self.name = name
            self.trusted = trusted
        }
    }

    public static let issue = NodeAction<Order, CertificateInfo>(
        "certificates.issue", from: .ownNode)
}

/// Firewall queries from gd2-rest.
public enum FirewallCalls {
    /// The ports that must be open to other hosts. The argument is unused.
    public static let ports = NodeQuery<Bool, [FirewallPort]>("firewall.ports")
}

/// Calls that test a webhook from every node before it is used.
public enum WebhookCalls {
    /// Posts from that node and returns the receiver's HTTP status.
    public static let send = NodeAction<WebhookPost, Int>("webhooks.send")
}

/// Host checks for `glustercli doctor`.
public enum HostCalls {
    /// Whether a time service synchronizes the node's clock, or nil if unknown. The argument is
    /// unused.
    public static let clock = NodeQuery<Bool, Bool?>("host.clock")
    /// Returns those ports of other nodes that the node cannot reach.
    public static let blocked = NodeQuery<[PeerPort], [PeerPort]>("host.blocked")
    /// The paths of configuration files that no daemon reads. The argument is unused.
    public static let ignoredFiles = NodeQuery<Bool, [String]>("host.ignored-files")
}

/// Calls that gd2-rest uses to restart bricks one at a time.
public enum RestartCalls {
    public struct Subject: Hashable, Sendable, Codable {
        public var volume: VolumeID
        /// The caller's cluster options. The node waits briefly for its own view to match.
        public var clusterOptions: [String: String]

        public init(volume: VolumeID, clusterOptions: [String: String]) {
            self.volume = volume
            self.clusterOptions = clusterOptions
        }
    }

    /// The volume's bricks that serve clients on the node, by index.
    public static let bricks = NodeQuery<Subject, [Int: RunningBrick]>("restarts.bricks")
    /// Restarts any of these bricks that need it, without waiting.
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

/// Queries for what limits the cluster's op-version. The arguments are unused.
public enum OpVersionCalls {
    /// The highest op-version that the node's GlusterFS supports.
    public static let installed = NodeQuery<Bool, Int>("op-version.installed")
    /// The installed version, such as `11.1`.
    public static let version = NodeQuery<Bool, String>("op-version.version")
    /// The clients of the node's bricks.
    public static let clients = NodeQuery<Bool, [OpVersionInfo.Holder]>("op-version.clients")
}

/// Hints from gd2-pmap to gd2-brickd about which bricks to start first.
public enum StartCalls {
    /// Reports that a client is waiting for the named brick.
    public static let hurry = NodeAction<String, Bool>("starts.hurry", from: .pmap)
}

/// The state of a directory that is a brick, or is about to become one.
public enum DirectoryState: String, Sendable, Codable {
    case missing, empty, populated, unreadable

    public static let query = NodeQuery<BrickPath, DirectoryState>("bricks.directory")
}

/// What gd2-rest checks before it copies a volume's bricks.
public enum MigrationCalls {
    /// The kind of volume task that moves files.
    public static let task = "rebalance"
    /// Whether the node is still moving files of the volume.
    public static let isRunning = NodeQuery<VolumeID, Bool>("rebalance.is-running")
}

/// Checks whether the processes of a node have accepted their current volfiles.
public enum VolfileCalls {
    public struct Subject: Hashable, Sendable, Codable {
        /// Nil checks all volumes, and omits processes that have been unresponsive only briefly.
        public var volume: VolumeID?
        /// The node first waits for this revision of the volume.
        public var revision: Int64
        /// The epoch of `revision`. A view from before a store restore can have a higher revision.
        public var epoch: Epoch?
        /// If true, the node instead waits until the volume is gone from its view.
        public var isDeleted: Bool?

        public init(volume: VolumeID? = nil, revision: Int64 = 0) {
            self.volume = volume
            self.revision = revision
        }

        /// How long the node keeps trying. A process takes 3 s to reconnect to gd2-pmap.
        public var timeLimit: Duration { .seconds(volume == nil ? 2 : 5) }

        /// How long the node first waits for the revision, and for processes to start or stop.
        public var settleLimit: Duration { .seconds(volume == nil ? 0 : 8) }
    }

    public static let problems = NodeQuery<Subject, [VolfileProblem]>("volfiles.problems")
    /// Whether the node has the library of an xlator type, such as `user/audit`.
    public static let hasXlator = NodeQuery<String, Bool>("volfiles.has-xlator")
    /// The number of online CPU cores.
    public static let cores = NodeQuery<VolumeID, Int>("volfiles.cores")
}
