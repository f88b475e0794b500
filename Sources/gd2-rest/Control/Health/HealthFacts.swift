/// The facts that one node collected about the cluster within the read timeout. A nil or absent
/// value was not available, and its checks are skipped.
struct HealthFacts: Hashable, Sendable {
    /// Seconds since 1970.
    var now: Int64
    /// The name of the local node, which collected the facts.
    var localNode: String
    var store: Store
    var nodes: [Node]
    var volumes: [Volume]
    /// The unfinished jobs.
    var jobs: [Job]
    var authorities: [Authority]
    var removed: [Removed]
    /// The local daemons other than gd2-store and gd2-rest.
    var programs: [LocalDaemon]
    /// The keys of the store records that cannot be read.
    var unreadable: [String]
    /// The values in peer records that are ignored, by node name.
    var invalidValues: [String: [String]] = [:]
    /// The local daemons whose timeouts may be due to the node's load.
    private(set) var slowDaemons: Set<String> = []

    init(now: Int64, localNode: String, store: Store, nodes: [Node]) {
        self.now = now
        self.localNode = localNode
        self.store = store
        self.nodes = nodes
        volumes = []
        jobs = []
        authorities = []
        removed = []
        programs = []
        unreadable = []
    }

    /// Call this on an overloaded node, where a timeout proves nothing. A daemon there counts as
    /// failed only if its connection is closed, as it is when the process exits.
    mutating func markSlowDaemons(isStoreConnected: Bool) {
        if isStoreConnected, !store.hasStatus {
            slowDaemons.insert("gd2-store")
            store.answers = false
        }
        let disconnected = nodes.first { $0.name == localNode }?.report?.silentPrograms ?? []
        let timedOut = programs.filter { !$0.answers }.map(\.name)
        let slow = Set(timedOut).subtracting(disconnected)
        programs.removeAll { slow.contains($0.name) }
        slowDaemons.formUnion(slow)
    }

    struct Store: Hashable, Sendable {
        /// True if the local gd2-store responded.
        var answers: Bool
        /// False if gd2-store did not return its status.
        var hasStatus = true
        var isWritable: Bool
        /// The store's status, as reported by gd2-store.
        var message: String
        /// Nil if unknown, or if the store is an external etcd.
        var quorum: Quorum?
        /// The endpoints of an external etcd. Nil if gd2 manages etcd.
        var endpoints: [Endpoint]?
        /// The names of the damaged snapshots on the local node. Nil if they were not read in time.
        var damagedSnapshots: [String]?
        /// The address that the local etcd member has lost.
        var formerAddress: String?
        /// The names of the voters that cannot keep up.
        var overloadedVoters: [String] = []
        /// Nil unless the local node has recently refused a change as busy.
        var refusedSecondsAgo: Int64?

        init(answers: Bool, isWritable: Bool, message: String) {
            self.answers = answers
            self.isWritable = isWritable
            self.message = message
        }
    }

    struct Quorum: Hashable, Sendable {
        var voters: Int
        var up: Int
        var needed: Int
        /// The names of the unreachable voters.
        var unreachable: [String] = []

        init(voters: Int, up: Int, needed: Int) {
            self.voters = voters
            self.up = up
            self.needed = needed
        }
    }

    struct Endpoint: Hashable, Sendable {
        var url: String
        /// Nil if the local node does not connect to this endpoint.
        var isHealthy: Bool?
        var message: String
    }

    struct Node: Hashable, Sendable {
        var name: String
        /// Nil if the node is reachable.
        var outage: Outage?
        /// Nil if the node sent no report. ``unreported`` then gives the reason.
        var report: Report?
        var unreported: String
        /// The node's clock minus the local clock.
        var clockSkewMs: Int64?
        var programs: [Program]
        /// The bricks that the node still needs to clean up, by volume.
        var left: [Left]
        /// The volumes that were changed without the node, and the user who fenced it.
        var fences: [Fence]
        /// The networks in which the node needs an address but has none.
        var missingNetworks: [String] = []
        /// True if a time service synchronizes the node's clock. Nil if unknown.
        var isClockSynchronized: Bool?
        var blockedPorts: [BlockedPort] = []
        /// The paths of configuration files that no daemon reads.
        var ignoredFiles: [String] = []
        var isInMaintenance = false

        init(name: String) {
            self.name = name
            unreported = ""
            programs = []
            left = []
            fences = []
        }
    }

    /// A required port that the node `from` cannot reach.
    struct BlockedPort: Hashable, Sendable {
        var address: String
        var use: String
        var from: String
    }

    struct Outage: Hashable, Sendable {
        /// The time since the node last responded. Nil if it never has.
        var seconds: Int64?
        var why: String
    }

    /// A node's report on its own state.
    struct Report: Hashable, Sendable {
        var isOpenToJoin: Bool
        var certificates: [Certificate]
        /// Seconds since 1970. Nil if the node has no snapshot.
        var snapshotTaken: Int64?
        /// Nil if the node runs no etcd member.
        var database: Database?
        /// The node's daemons that are not watching the store.
        var silentPrograms: [String] = []
        /// The free space on the file system that holds gd2's state. Nil if unknown.
        var freeBytes: UInt64?
        /// The uptime of gd2-store. Nil if unknown.
        var runningSeconds: Int64?

        init(
            isOpenToJoin: Bool, certificates: [Certificate], snapshotTaken: Int64?,
            database: Database?
        ) {
            self.isOpenToJoin = isOpenToJoin
            self.certificates = certificates
            self.snapshotTaken = snapshotTaken
            self.database = database
        }
    }

    struct Certificate: Hashable, Sendable {
        /// The certificate's purpose: `nodes`, `members` or `etcd`.
        var use: String
        /// Seconds since 1970.
        var expires: Int64
    }

    struct Database: Hashable, Sendable {
        var bytes: UInt64
        var quotaBytes: UInt64
    }

    struct Program: Hashable, Sendable {
        var name: String
        var version: String
        /// Why the program may not change the store. Nil if it may.
        var refusal: String?

        init(name: String, version: String, refusal: String? = nil) {
            self.name = name
            self.version = version
            self.refusal = refusal
        }
    }

    struct LocalDaemon: Hashable, Sendable {
        var name: String
        var answers: Bool
    }

    struct Left: Hashable, Sendable {
        var volume: String
        var bricks: [String]
    }

    struct Fence: Hashable, Sendable {
        var volume: String
        var by: String
        /// Time in UTC (RFC 3339).
        var since: String
    }

    /// A CA that currently signs certificates.
    struct Authority: Hashable, Sendable {
        var use: String
        /// Seconds since 1970.
        var expires: Int64
    }

    /// A removed node whose CA keys are still trusted.
    struct Removed: Hashable, Sendable {
        var name: String
        /// The status of the CA rotation that will invalidate the keys.
        var why: String
        /// The nodes that the rotation is waiting for, each with the reason.
        var waitingFor: [String]
    }

    struct Volume: Hashable, Sendable {
        var name: String
        /// True if the volume has two replicas and no arbiter or thin arbiter.
        var isReplica2WithoutArbiter: Bool
        /// A node that has no IPv4 address, although the volume's bricks use only IPv4.
        var unreachableNode: String?
        /// Empty if the volume is not started.
        var bricks: [Brick]
        /// Nil if the volume has no redundancy, so losing a brick affects only the files on it.
        var subvolumes: Subvolumes?

        init(name: String, isReplica2WithoutArbiter: Bool, bricks: [Brick]) {
            self.name = name
            self.isReplica2WithoutArbiter = isReplica2WithoutArbiter
            self.bricks = bricks
        }
    }

    /// The number of bricks in each set, and how many of them a write needs.
    struct Subvolumes: Hashable, Sendable {
        var bricks: Int
        var needed: Int
    }

    /// A brick of a started volume.
    struct Brick: Hashable, Sendable {
        enum State: Hashable, Sendable {
            case online
            /// Carries the message from the brick's gd2-brickd.
            case offline(String)
            /// Carries the reason why the current state is unavailable.
            case unknown(String)
        }

        /// The name of the brick's node.
        var node: String
        var path: String
        var state: State
        /// Nil if the brick should be running.
        var work: Work?
        /// Nil if the brick's directory has files, or was not examined.
        var disk: Disk?
        /// True if gd2 created the brick on a device.
        var isOnDevice = false
        /// True if the brick's last report says that it was offline.
        var wasOffline = false

        enum Disk: Hashable, Sendable { case missingDirectory, emptyDirectory, unreadable }

        /// The kind of maintenance for which a brick was stopped.
        enum Work: Hashable, Sendable { case disk, node }

        init(node: String, path: String, state: State) {
            self.node = node
            self.path = path
            self.state = state
        }
    }

    struct Job: Hashable, Sendable {
        var id: String
        /// For example, `create-volume of volume/gv0`.
        var what: String
        var seconds: Int64
        var progress: String
    }
}
