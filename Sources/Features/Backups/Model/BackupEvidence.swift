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
    /// A complete live backup has at least these files.
    package var names: NameCounts?
    /// ``BrickTally/isBusy`` and ``BrickTally/rawLink`` of any brick.
    package var isBusy: Bool?
    package var rawLink: String?

    package init() {}
}

/// Counts old files by a hash of their names, so that a file that clients change or delete during a
/// backup does not offset a missing one. `shortfall` in evidence.py counts the backup the same way.
package struct NameCounts: Hashable, Sendable, Codable {
    /// A file counts only if a mount shows a ctime before this Unix time.
    package var beforeSeconds: Int64
    package var buckets = [Int64](repeating: 0, count: BackupLimits.nameBuckets)
    /// A lower bound of the time from the start of the backup to the start of its last pass.
    package var passDelaySeconds: Int64 = 0
    /// Hashes of the paths that old files and directories may have moved to since then.
    package private(set) var moved: Set<UInt32> = []
    package private(set) var isMovedTruncated = false

    package init(beforeSeconds: Int64) { self.beforeSeconds = beforeSeconds }

    package mutating func add(_ name: [UInt8]) {
        guard !buckets.isEmpty else { return }
        let hash = Self.digest(name)
        buckets[Int(hash ^ (hash >> 16)) % buckets.count] &+= 1
    }

    package mutating func add(movedTo path: [[UInt8]]) {
        var bytes: [UInt8] = []
        for name in path { bytes += [UInt8(ascii: "/")] + name }
        insertMoved(Self.digest(bytes))
    }

    /// Adds the files of one set. Its bricks differ slightly while clients write, but a large
    /// difference means that a brick is stale.
    package mutating func add(replicas: [NameCounts]) {
        let size = buckets.count
        let all: [[Int64]] = replicas.map(\.buckets).filter { $0.count == size }
        let least: [Int64] = (0..<size).map { index in all.map { $0[index] }.min() ?? 0 }
        let most: [Int64] = (0..<size).map { index in all.map { $0[index] }.max() ?? 0 }
        var difference: Int64 = 0
        for index in 0..<size { difference &+= most[index] &- least[index] }
        let counts = difference > BackupLimits.changesInFlight ? most : least
        for index in 0..<size { buckets[index] &+= counts[index] }
        for replica in replicas {
            if replica.isMovedTruncated { isMovedTruncated = true }
            for hash in replica.moved { insertMoved(hash) }
        }
    }

    private mutating func insertMoved(_ hash: UInt32) {
        if moved.count < BackupLimits.movedPaths {
            moved.insert(hash)
        } else if !moved.contains(hash) {
            isMovedTruncated = true
        }
    }

    /// FNV-1a over code points. Swift and restic replace invalid UTF-8 differently.
    private static func digest(_ text: [UInt8]) -> UInt32 {
        var hash: UInt32 = 2_166_136_261
        for scalar in String(decoding: text, as: UTF8.self).unicodeScalars
        where scalar.value != 0xfffd {
            hash = (hash ^ scalar.value) &* 16_777_619
        }
        return hash
    }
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
    /// Counted only if the caller sets it.
    package var names: NameCounts?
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
