public import RESTAPI

/// A backup in a target.
public struct BackupInfo: Hashable, Sendable, Codable {
    /// The short ID of the restic snapshot.
    public var id: String
    /// Name of the target.
    public var target: String
    /// Name of the volume when it was backed up. Absent for a backup of the store.
    public var volume: String?
    /// ID of the volume, or of the cluster for a backup of the store.
    public var origin: String
    /// When the backup began to read (RFC 3339, UTC).
    public var time: String
    /// True if every file was read, and there are no doubts.
    public var complete: Bool
    /// Why files may be missing although the backup finished. Absent unless it is doubtful.
    public var doubts: [String]?
    /// True if the files were read from a snapshot, and are therefore from one moment.
    public var fromSnapshot: Bool
    /// Number of files. Absent if the backup failed.
    public var files: Int64?
    /// Total size of the files in bytes. Absent if the backup failed.
    public var size: UInt64?
    /// Bytes that the backup added to the target, before compression. Absent if it failed.
    public var added: UInt64?

    public init(
        id: String, target: String, origin: String, time: String, complete: Bool, fromSnapshot: Bool
    ) {
        self.id = id
        self.target = target
        self.origin = origin
        self.time = time
        self.complete = complete
        self.fromSnapshot = fromSnapshot
    }

    enum CodingKeys: String, CodingKey {
        case id, target, volume, origin, time, complete, doubts, files, size, added
        case fromSnapshot = "from-snapshot"
    }
}

/// A request to start a backup or a drill.
public struct BackupStartReq: Hashable, Sendable, Codable {
    /// Name of the target. Required if several targets are possible.
    public var target: String?
    /// Bandwidth limit in bytes per second, at least 1024. The default is the schedule's limit.
    public var limit: UInt64?
    /// For a backup: read every file, even if it looks unchanged. Default false.
    public var full: Bool?

    public init() {}
}

/// A request to restore from a backup.
public struct BackupRestoreReq: Hashable, Sendable, Codable {
    /// Name of the volume that was backed up. Required unless `store` is true.
    public var volume: String?
    /// Add a store snapshot to those of a voter, instead of restoring files. Default false.
    public var store: Bool?
    /// Use the last complete backup up to this time (RFC 3339). The default is the newest.
    public var at: String?
    /// Use the backup with this ID, even if it is incomplete.
    public var id: String?
    /// Restore only this file or directory, given from the volume's root. Default `/`.
    public var path: String?
    /// The volume to restore into, which is created if it does not exist. Default `volume`.
    public var to: String?
    /// Replace existing files. By default, the restored copy gets another name beside them.
    public var overwrite: Bool?
    /// Apply the saved options and quota to an existing volume. A new volume always gets them.
    public var withOptions: Bool?
    /// Restore even if the files seem too large for the volume. Default false.
    public var skipSpaceCheck: Bool?
    /// The bricks of a new volume, in sets of the saved layout. If absent, gd2 uses its devices.
    public var bricks: [BrickReq]?
    /// Overrides for the checks of brick directories, as when creating a volume.
    public var flags: [String: Bool]?
    /// Skip the checks of the new volume's bricks, as when creating a volume. Default false.
    public var force: Bool?
    /// Size in bytes of a new volume on devices. The default is the saved size.
    public var size: UInt64?
    /// Bandwidth limit in bytes per second, at least 1024. The default is no limit.
    public var limit: UInt64?

    public init() {}

    enum CodingKeys: String, CodingKey {
        case volume, store, at, id, path, to, overwrite, bricks, flags, force, size, limit
        case withOptions = "with-options"
        case skipSpaceCheck = "skip-space-check"
    }
}

/// A backup, restore, drill or prune that has started.
public struct BackupJobInfo: Hashable, Sendable, Codable {
    /// ID of the job, which has the progress and the result, and can be cancelled.
    public var job: String
    /// What the job will do, and warnings.
    public var notes: [String]

    public init(job: String, notes: [String]) {
        self.job = job
        self.notes = notes
    }
}
