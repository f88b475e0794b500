package import GlusterModel

/// An unfinished backup, restore, drill or prune. The owner of its job advances it.
///
///     queued ─▶ admitted ─▶ on a node ─▶ has an outcome ─▶ cleaned up and removed
///                  ▲            │
///                  ├────────────┤ its worker died, or has read a restore's definition
///                  └─ withdrawn ◀ its node is unreachable
package struct BackupRun: BackupRecord {
    package enum Operation: String, Sendable, Codable, CaseIterable {
        case backup, restore, drill, prune
    }

    /// What a backup reads.
    package enum Source: Hashable, Sendable, Codable {
        /// `serving` is the hidden volume of the active snapshot.
        case snapshot(serving: VolumeID, takenSeconds: Int64)
        case live(reason: String)
    }

    package struct Restore: Hashable, Sendable, Codable {
        package var path: VolumePath
        package var overwrites = false
        package var skipsSpaceCheck = false
        /// The suffix of a restored item whose name is taken.
        package var label: String
        /// Whether the saved options and quota are applied.
        package var appliesDefinition = false
        /// True once the options that must precede the files are set.
        package var isPrepared = false
        /// The volume that was backed up. Its current access options replace the saved ones.
        package var origin: VolumeID?

        package init(path: VolumePath, label: String) { (self.path, self.label) = (path, label) }
    }

    package static let kind = "run"

    package var key: String
    package var job = ""
    package var operation: Operation
    package var target: String
    /// The volume that is read or written. Nil for the store, and for a prune.
    package var volume: VolumeID?
    /// For messages: `back up volume gv0 to offsite`.
    package var action: String
    package var limit: UInt64?
    /// A drill also checks the repository, and a prune also frees space.
    package var isThorough = false
    /// A backup reads every file, even if it looks unchanged.
    package var isFull: Bool?
    /// True if the user who started the backup may not prune.
    package var isByOperator: Bool?
    /// The restic snapshot to restore.
    package var backup: String?
    package var restore: Restore?
    /// When the run got one of the target's slots.
    package var admittedSeconds: Int64?
    package var source: Source?
    /// Only this node may run a worker, and it confirms that in the store.
    package var node: PeerID?
    package var attempt = 0
    package var losses = 0
    package var isWorkerStarted = false
    /// The worker lost its node, and may be running until its lease expires.
    package var isWithdrawn = false
    /// The outcome for a run that must stop early.
    package var stop: BackupOutcome?
    package var outcome: BackupOutcome?
    /// A restore's outcome, while a last worker deletes the files that a lost worker has left.
    package var deferredOutcome: BackupOutcome?
    /// ``VolumeDefinition/quotaProblem`` of the current worker.
    package var quotaProblem: String?

    package init(_ operation: Operation, target: String, volume: VolumeID?, action: String) {
        key = String(UInt64.random(in: (1 << 44)..<(1 << 48)), radix: 16)
        (self.operation, self.target, self.volume) = (operation, target, volume)
        self.action = action
    }

    /// Names the current worker's directory, and is the host name in its restic locks.
    package var worker: String { "gd2-\(key)-\(attempt)" }
    package var snapshotName: String { "gd2-backup-\(key)" }
}

/// The outcome of a run that has been removed, for its job to copy.
package struct FinishedBackupRun: BackupRecord {
    package static let kind = "result"

    package var key: String
    package var action: String
    package var outcome: BackupOutcome
    package var seconds: Int64

    package init(_ run: BackupRun, _ outcome: BackupOutcome, at seconds: Int64) {
        (key, action, self.outcome, self.seconds) = (run.key, run.action, outcome, seconds)
    }
}
