package import Feature
package import StoreSchema

extension Feature {
    /// Backs up volumes and the store to restic repositories, and tests that they restore.
    package static let backups = Feature(name: "backups", gate: .backups)
}

extension FeatureGate {
    /// An older gd2-rest would take over a backup's job and never finish it.
    package static let backups = FeatureGate("backups", schema: 4)
}

package enum BackupLimits {
    package static let targets = 64
    /// Each unfinished run reads all runs from the store every two seconds.
    package static let runs = 64
    package static let runsPerTarget = 4
    /// One transaction of the store has room for 128 changes.
    package static let plansPerWrite = 100
    /// How many workers of one run may die.
    package static let losses = 3
    package static let deadWorkers = 16
    package static let secretBytes = 16_384
    package static let certificatesBytes = 65_536
    package static let keepMax = 100_000
    /// Requests that read a target, on one node. Each restic needs 100 MB to derive its key.
    package static let calls = 8
    /// For a request that reads a target. A request may need two, and times out after 60 s.
    package static let callSeconds = 22
    /// How long a poll waits for a backup's next report, and how often it reads the file. Each
    /// poll costs several reads of the store, but a cancellation takes effect only at the next one.
    package static let reportWait = Duration.milliseconds(5_500)
    package static let reportPause = Duration.milliseconds(200)
    /// How long a node may be unreachable before its run is withdrawn.
    package static let unreachableWait = Duration.seconds(20)
    /// How long a withdrawn worker may go on: `LEASE_SECONDS` in job.py, and one store read.
    package static let takeoverWait = Duration.seconds(50)
    /// How long an interrupted run waits for a node, which may be rebooting.
    package static let nodeWait = Duration.seconds(600)
    /// How long a backup tries to take a snapshot before it reads the volume itself.
    package static let snapshotWait = Duration.seconds(30)
    /// GlusterFS can change a file's contents but not its times, so all files are read this often.
    package static let fullReadSeconds: Int64 = 30 * 86_400
    /// How long one call counts a brick's files, and how long the disk may block it.
    package static let tallyTime = Duration.seconds(3)
    package static let tallyDiskWait = Duration.seconds(8)
    package static let tallyTries = 3
    package static let talliesAtOnce = 64
    /// Deeper directories are not counted. Each level needs a file descriptor.
    package static let tallyDepth = 128
    /// Files that changed this long before a backup started are not counted either.
    package static let tallyMarginSeconds: Int64 = 2
    /// ``NameCounts`` must fit into a node call of 64 KiB.
    package static let nameBuckets = 4_096
    package static let movedPaths = 2_000
    /// How many deletions may have reached only some bricks of a busy set.
    package static let changesInFlight: Int64 = 64
    package static let resultsKeptSeconds: Int64 = 3_600
}
