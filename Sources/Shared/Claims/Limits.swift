enum Limits {
    static let mebibyte: UInt64 = 1 << 20
    /// The size of a claim whose request has none.
    static let defaultBytes: UInt64 = 1 << 30
    /// The limits of gd2's volumes by size (`SizeRequest`).
    static let brickBytesMin: UInt64 = 300 << 20
    static let claimBytesMax: UInt64 = 1 << 56
    static let nameBytes = 255
    /// A longer name is shortened and hashed. Kubernetes' names for snapshots have 45 bytes.
    static let literalNameBytes = 45
    static let prefixBytes = 32
    static let secretBytes = 4_096

    static let requestTime = Duration.seconds(60)
    /// Retries while another host changes the same volume.
    static let lockedTries = 40
    static let lockedPause = Duration.milliseconds(500)

    /// Further operations on a pool wait before their timeout starts, so that a burst of claims
    /// does not make all of them time out. Quota requests stay below the client's connection limit.
    static let poolCallsAtOnce = 8
    static let limitsAtOnce = 24
    /// How long a request waits for a pool that it does not depend on.
    static let skimTime = Duration.seconds(3)
    /// Attempts to reach a symbolic link that has moved to another set.
    static let staleTries = 4
    /// XATTR_SIZE_MAX of xattr(7).
    static let attributeBytes = 64 << 10

    static let trashHours = 24
    /// With less free space, a pool's trash is purged early.
    static let trashFreePercent: Int64 = 10
    static let sweepPeriod = Duration.seconds(600)

    /// Longer than `network.ping-timeout` (42 s), for which a client waits for a dead brick.
    static let fileTime = Duration.seconds(60)
    static let statisticsTime = Duration.seconds(10)
    /// For copying or removing a claim's files.
    static let treeTime = Duration.seconds(86_400)
    /// Includes the threads that are stuck in a mount.
    static let threadsMax = 512
    static let copyDepth = 256
    static let removalDepth = 64
    static let copyBufferBytes = 1 << 20
    /// Further hard links are copied as separate files.
    static let hardLinksMax = 1_000_000

    static let serversMax = 16
    static let serverTries = 3
    static let connectSeconds: Int64 = 3
    static let clientStartTime = Duration.seconds(30)
    static let clientRecordBytes = 64 << 10
    /// A client's log that exceeds `logBytes` is cut down to its last `logTailBytes`.
    static let logBytes = 4 << 20
    static let logTailBytes = 1 << 20
    static let deadLogs = 16
    static let dumpAttempts = 5
    /// Longer than the `eager-lock-timeout` in `ClientCommand`.
    static let flushTime = Duration.seconds(3)
    static let repairPeriod = Duration.seconds(10)
    /// The number of repair periods for which an unused pool stays mounted.
    static let idlePeriods = 30
}
