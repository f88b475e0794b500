/// What one node could learn of the cluster in the time of a read. What is nil, or not there, could
/// not be learned: nothing is decided of it.
struct HealthFacts: Hashable, Sendable {
    /// Seconds since 1970.
    var now: Int64
    /// The node that was asked, by its name.
    var asked: String
    var store: Store
    var nodes: [Node]
    var volumes: [Volume]
    /// Those that have not ended.
    var jobs: [Job]
    var authorities: [Authority]
    var removed: [Removed]
    /// Of the node that was asked, beside gd2-store and gd2-rest.
    var programs: [OwnProgram]
    /// Keys of records of the store that cannot be read.
    var unreadable: [String]
    /// The values in peer records that are ignored, by node name.
    var invalidValues: [String: [String]] = [:]

    init(now: Int64, asked: String, store: Store, nodes: [Node]) {
        self.now = now
        self.asked = asked
        self.store = store
        self.nodes = nodes
        volumes = []
        jobs = []
        authorities = []
        removed = []
        programs = []
        unreadable = []
    }

    struct Store: Hashable, Sendable {
        /// Whether gd2-store of the node that was asked answers.
        var answers: Bool
        var isWritable: Bool
        /// What gd2-store says of the store.
        var message: String
        /// Nil: not known, or the store is an external etcd.
        var quorum: Quorum?
        /// Of an external etcd; nil: it is gd2's own.
        var endpoints: [Endpoint]?
        /// Names of the damaged ones on the node that was asked; nil: they were not read in time.
        var damagedSnapshots: [String]?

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
        /// Names of those that do not answer.
        var silent: [String] = []

        init(voters: Int, up: Int, needed: Int) {
            self.voters = voters
            self.up = up
            self.needed = needed
        }
    }

    struct Endpoint: Hashable, Sendable {
        var url: String
        /// Nil: the node that was asked does not speak to it.
        var isHealthy: Bool?
        var message: String
    }

    struct Node: Hashable, Sendable {
        var name: String
        /// Nil: it answers.
        var silence: Silence?
        /// Nil: it did not say it; ``unreported`` says why.
        var report: Report?
        var unreported: String
        /// Its clock minus that of the node that was asked.
        var clockSkewMs: Int64?
        var programs: [Program]
        /// What waits for it to be cleaned up: a volume, and paths of bricks.
        var left: [Left]
        /// Volumes that were changed without it, and who said that it gives no client anything.
        var fences: [Fence]
        /// Networks that it has no address in, although clients or servers look for it there.
        var missingNetworks: [String] = []
        /// Whether a time service keeps its clock; nil: not known.
        var isClockKept: Bool?
        var blockedPorts: [BlockedPort] = []

        init(name: String) {
            self.name = name
            unreported = ""
            programs = []
            left = []
            fences = []
        }
    }

    /// A port that another node, `from`, does not reach though it has to.
    struct BlockedPort: Hashable, Sendable {
        var address: String
        var use: String
        var from: String
    }

    struct Silence: Hashable, Sendable {
        /// Since its last answer; nil: there was none.
        var seconds: Int64?
        var why: String
    }

    /// What a node says of itself.
    struct Report: Hashable, Sendable {
        var isOpenToJoin: Bool
        var certificates: [Certificate]
        /// Seconds since 1970; nil: it has no snapshot.
        var snapshotTaken: Int64?
        /// Of its etcd; nil: it runs none.
        var database: Database?
        /// Its programs that do not follow the store.
        var silentPrograms: [String] = []
        /// Where gd2's state is; nil: not known.
        var freeBytes: UInt64?
        /// How long its gd2-store has run; nil: not known.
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
        /// What it is for: `nodes`, `members` or `etcd`.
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
        /// Why it may not change the store; nil: it may.
        var refusal: String?

        init(name: String, version: String, refusal: String? = nil) {
            self.name = name
            self.version = version
            self.refusal = refusal
        }
    }

    struct OwnProgram: Hashable, Sendable {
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

    /// An authority that signs.
    struct Authority: Hashable, Sendable {
        var use: String
        /// Seconds since 1970.
        var expires: Int64
    }

    /// A removed peer whose keys of the authorities still open something.
    struct Removed: Hashable, Sendable {
        var name: String
        /// What is done about it.
        var why: String
        /// Whom that waits for, and why.
        var waitingFor: [String]
    }

    struct Volume: Hashable, Sendable {
        var name: String
        /// Whether it has two copies and nothing that decides between them.
        var hasTwoCopiesAlone: Bool
        /// A node of it that has no IPv4 address, though its bricks use nothing else.
        var unreachableNode: String?
        /// Empty: it is not started.
        var bricks: [Brick]
        /// Nil: the loss of a brick concerns only what is on it.
        var subvolumes: Subvolumes?

        init(name: String, hasTwoCopiesAlone: Bool, bricks: [Brick]) {
            self.name = name
            self.hasTwoCopiesAlone = hasTwoCopiesAlone
            self.bricks = bricks
        }
    }

    /// `bricks` of a volume come in groups of so many, of which a write needs some.
    struct Subvolumes: Hashable, Sendable {
        var bricks: Int
        var needed: Int
    }

    /// A brick that should run.
    struct Brick: Hashable, Sendable {
        enum State: Hashable, Sendable {
            case online
            /// With what its gd2-brickd says of it.
            case offline(String)
            /// Nobody says how it is now, for what the text says.
            case unknown(String)
        }

        /// The node, by its name.
        var node: String
        var path: String
        var state: State
        /// Nil: it is to run.
        var work: Work?
        /// Nil if the brick's directory has files, or was not examined.
        var disk: Disk?
        /// True if gd2 created the brick on a device.
        var isOnDevice = false

        enum Disk: Hashable, Sendable { case missingDirectory, emptyDirectory, unreadable }

        /// What it is kept stopped for.
        enum Work: Hashable, Sendable { case disk, node }

        init(node: String, path: String, state: State) {
            self.node = node
            self.path = path
            self.state = state
        }
    }

    struct Job: Hashable, Sendable {
        var id: String
        /// As `create-volume of volume/gv0`.
        var what: String
        var seconds: Int64
        /// How far it is.
        var progress: String
    }
}
