package import GlusterModel

/// What the nodes report about the volume or snapshot that a backup reads, for evidence.py.
package struct BackupEvidence: Hashable, Sendable, Codable {
    package struct Delivery: Sendable, Codable {
        package var worker: String
        package var evidence: BackupEvidence

        package init(worker: String, evidence: BackupEvidence) {
            (self.worker, self.evidence) = (worker, evidence)
        }
    }

    /// The reasons why the mount may be hiding files.
    package var doubts: [String] = []
    /// By brick index, a doubt that applies if the worker's mount ever loses that brick.
    package var ifOffline: [String: String] = [:]
    /// The ID of the volume's latest rebalance or remove-brick.
    package var migration: String?
    /// A complete backup has at least this many files. Nil until the bricks are counted.
    package var files: Int64?
    /// ``BrickTally/isBusy`` and ``BrickTally/rawLink`` of any brick.
    package var isBusy: Bool?
    package var rawLink: String?

    package init() {}
}

/// A count of the files on a brick that have not changed since a backup started. Each call
/// continues the count for a few seconds, so the node keeps no state.
package struct BrickTally: Hashable, Sendable, Codable {
    /// A directory that is partly read. The root's name is empty.
    package struct Position: Hashable, Sendable, Codable {
        package var name: [UInt8]
        /// From telldir(3).
        package var offset: Int

        package init(name: [UInt8], offset: Int) { (self.name, self.offset) = (name, offset) }
    }

    package var volume: VolumeID
    package var brick: Int
    /// How long ago the backup started. A time would depend on the caller's clock.
    package var ageSeconds: Int64
    /// Where to continue, from the root down. Empty once the count is finished.
    package var cursor = [Position(name: [], offset: 0)]
    package var files: Int64 = 0
    /// True if a directory has changed since the backup started.
    package var isBusy = false
    /// The path of a symbolic link whose target is not UTF-8.
    package var rawLink: String?
    /// The first path that could not be read, with the cause.
    package var problem: String?

    package init(volume: VolumeID, brick: Int, ageSeconds: Int64) {
        (self.volume, self.brick, self.ageSeconds) = (volume, brick, ageSeconds)
    }
}

/// The totals of a complete or doubtful backup.
package struct BackupTotals: Hashable, Sendable, Codable {
    package var files: Int64
    package var size: Int64
    /// True if every file was read, even if it looked unchanged.
    package var isFull: Bool?
    /// True if the backup is complete, but much smaller than ``BackupPlan/baseline``.
    package var hasDropped: Bool?

    package init(files: Int64, size: Int64) { (self.files, self.size) = (files, size) }
}
