public import GlusterModel

/// A node's report of its own status.
public struct NodeReport: Hashable, Sendable {
    /// The node's etcd member, if it runs one and that member responds.
    public var member: Member?
    /// Only set on the node whose etcd member is the leader.
    public var plan: Plan?
    /// The node's open-join setting.
    public var isOpenToJoin: Bool
    /// The Unix time of its newest store snapshot, or nil if it has none.
    public var snapshotTaken: Int64?
    /// Hours between store snapshots; 0 if they are disabled.
    public var snapshotHours: Int
    public var certificates: [Certificate]
    /// Programs on the node that have not been watching the store for a while.
    public var silentPrograms: [String] = []
    /// Free space on the file system that holds gd2-store's state.
    public var freeBytes: UInt64?
    /// The uptime of its gd2-store, or nil if that version does not report it.
    public var runningSeconds: Int64?

    public struct Member: Hashable, Sendable {
        public var id: UInt64
        /// The leader's member ID, or nil if unknown.
        public var leader: UInt64?
        public var version: String
        public var databaseBytes: UInt64
        public var quotaBytes: UInt64
        public var raftIndex: UInt64

        public init(
            id: UInt64, leader: UInt64?, version: String, databaseBytes: UInt64,
            quotaBytes: UInt64, raftIndex: UInt64
        ) {
            self.id = id
            self.leader = leader
            self.version = version
            self.databaseBytes = databaseBytes
            self.quotaBytes = quotaBytes
            self.raftIndex = raftIndex
        }
    }

    /// The next membership change, or what it is waiting for.
    public struct Plan: Hashable, Sendable {
        public var text: String
        public var votersWanted: Int

        public init(text: String, votersWanted: Int) {
            self.text = text
            self.votersWanted = votersWanted
        }
    }

    public struct Certificate: Hashable, Sendable {
        /// `nodes`: for TCP 24008; `members`: for other etcds; `etcd`: between gd2-store and its
        /// own etcd.
        public var use: String
        /// Seconds since 1970.
        public var expires: Int64

        public init(use: String, expires: Int64) {
            self.use = use
            self.expires = expires
        }
    }

    public init(
        member: Member? = nil, plan: Plan? = nil, isOpenToJoin: Bool = false,
        snapshotTaken: Int64? = nil, snapshotHours: Int = 0, certificates: [Certificate] = []
    ) {
        self.member = member
        self.plan = plan
        self.isOpenToJoin = isOpenToJoin
        self.snapshotTaken = snapshotTaken
        self.snapshotHours = snapshotHours
        self.certificates = certificates
    }
}

/// The result of requesting a node's report.
public struct PolledNode: Hashable, Sendable {
    public var peer: PeerID
    /// Nil if the request timed out.
    public var report: NodeReport?
    /// Why the report is missing.
    public var message: String

    public init(peer: PeerID, report: NodeReport?, message: String = "") {
        self.peer = peer
        self.report = report
        self.message = message
    }
}
