/// The thresholds for doctor's findings.
extension Limits {
    /// The maximum clock skew.
    static let skewMs: Int64 = 1_000
    /// The maximum age of the newest store snapshot. By default, one is taken every 6 hours.
    static let snapshotHours: Int64 = 48
    /// The time allowed for the first snapshot after startup.
    static let firstSnapshotSeconds: Int64 = 60
    /// etcd allocates its log in 64 MiB files (SegmentSizeBytes in its server/storage/wal/wal.go).
    /// With less free space, it exits when it needs the next file.
    static let freeErrorBytes: UInt64 = 64 << 20
    static let freeBytes: UInt64 = 256 << 20
    /// Certificates are renewed 30 days before they expire. With fewer days left than this, renewal
    /// has been failing for two days.
    static let certificateDays: Int64 = 28
    /// With fewer days left than this, the finding is an error.
    static let certificateErrorDays: Int64 = 3
    /// A rotation is recommended this long before a CA expires, because its certificates expire
    /// with it.
    static let authorityDays: Int64 = 365
    /// The percentage of the store's quota that is in use.
    static let storePercent: UInt64 = 80
    static let storeErrorPercent: UInt64 = 95
    /// The maximum number of keys listed in one finding.
    static let keysNamed = 5
    static let portsNamed = 5
    /// A job that runs longer than this is reported as stuck.
    static let jobSeconds: Int64 = 600

    /// A brick is reported when this percentage of its space or inodes is in use.
    static let brickPercent = 90
    /// A brick with less free space is full, even if `storage.reserve` is 0.
    static let brickFreeBytesMin = 1_048_576.0
    /// Sets are uneven if the fullest is at least this full, and `unevenPoints` above the emptiest.
    static let unevenFromPercent = 50
    static let unevenPoints = 30
    static let bricksNamed = 3
    static let filesNamed = 5
    static let volumesNamed = 5
    /// The number of volumes in the health summary.
    static let worstVolumes = 10
    /// The number of volumes with pending heals that one run searches for split brain.
    static let splitBrainVolumes = 16
    static let stalledSecondsMin: Int64 = 60

    /// The timeout for a health check's query to a node.
    static let healthWait = Duration.seconds(4)
    /// The task runs every 15 s, so this means every fourth run.
    static let healthEvery = Duration.seconds(55)
    static let healthEveryIfBusy = Duration.seconds(175)
    /// The cluster is idle once this many checks in a row have repeated the previous result.
    static let healthChecksUntilIdle = 2
    static let healthEveryIfIdle = Duration.seconds(295)
    static let healthConfirmedAfter = Duration.seconds(10)
    /// One node records health events, and the others stand by.
    static let healthWatchers = 3
    static let eventsPerWrite = 25
    static let eventTextMax = 500
}
