extension ClusterFile {
    /// The addresses that may connect to a volume or an export.
    package enum Clients: Equatable, Sendable {
        case all
        /// For a volume, an empty list admits only the cluster's nodes.
        case only([String])
    }

    /// A volume. It has either `sizeBytes` or `bricks`.
    package struct Volume: Equatable, Sendable {
        package var name: String
        package var sizeBytes: UInt64?
        /// Each is `NODE:/PATH`.
        package var bricks: [String] = []
        /// The number of data replicas, without the arbiter.
        package var replica: Int?
        package var arbiter: Int?
        package var thinArbiter: String?
        package var disperse: Int?
        package var redundancy: Int?
        package var distribute: Int?
        package var tags: [String]?
        package var nodes: [String]?
        package var snapshotReserveFactor: Double?
        package var allowRootDir: Bool?
        package var started: Bool?
        package var clients: Clients?
        package var groups: [String] = []
        package var options: [String: String] = [:]
        package var quota: [Quota] = []
        package var snapshots: [Snapshot] = []
        package var backups: [Backup] = []

        package init(name: String) { self.name = name }
    }

    /// The limits of a directory.
    package struct Quota: Equatable, Sendable {
        package var path: String
        package var sizeBytes: UInt64?
        package var objects: Int?
        package var softPercent: Int?

        package init(path: String) { self.path = path }
    }

    /// A snapshot schedule.
    package struct Snapshot: Equatable, Sendable {
        package var name: String
        package var every = ""
        package var at: String?
        package var timeZone: String?
        package var keep = 0

        package init(name: String) { self.name = name }
    }

    /// A backup schedule.
    package struct Backup: Equatable, Sendable {
        package var target: String
        package var every = ""
        package var at: String?
        package var timeZone: String?
        package var drillEvery: String?
        package var keep: Retention?
        /// Per second.
        package var limitBytes: UInt64?

        package init(target: String) { self.target = target }
    }

    /// The backups to keep.
    package struct Retention: Equatable, Sendable {
        package var last: Int?
        package var hourly: Int?
        package var daily: Int?
        package var weekly: Int?
        package var monthly: Int?
        package var yearly: Int?

        package init() {}
    }
}
