package import GlusterModel

/// The packs that `restic check --read-data-subset=NUMBER/COUNT` reads.
package struct RepositoryPart: Hashable, Sendable, Codable {
    package static let whole = RepositoryPart(number: 1, count: 1)

    package var number: Int
    package var count: Int

    package init(number: Int, count: Int) { (self.number, self.count) = (number, count) }
}

/// Fails every drill of a target until `part` passes a check.
package struct RepositoryDamage: Hashable, Sendable, Codable {
    package var part: RepositoryPart
    package var failure: BackupOutcome

    package init(part: RepositoryPart, failure: BackupOutcome) {
        (self.part, self.failure) = (part, failure)
    }
}

/// Fails every drill of the backup whose ``GoodBackup/run`` is `run`.
package struct BackupOmission: Hashable, Sendable, Codable {
    package var run: String
    package var failure: BackupOutcome

    package init(run: String, failure: BackupOutcome) { (self.run, self.failure) = (run, failure) }
}

/// The results of a drill that later drills depend on.
package struct DrillFindings: Hashable, Sendable, Codable {
    package var passed: RepositoryPart?
    package var damaged: RepositoryPart?
    /// The ``GoodBackup/run`` of the backup, if files are missing from it.
    package var incompleteRun: String?
    package var suspects: DrillSuspects?

    package init() {}
}

/// Paths that are not in a backup, although a mount shows them as older.
package struct DrillSuspects: Hashable, Sendable, Codable {
    /// The short ID of the backup's restic snapshot.
    package var id: String
    package var backup: GoodBackup
    package var paths: [String]

    package init(id: String, backup: GoodBackup, paths: [String]) {
        (self.id, self.backup, self.paths) = (id, backup, paths)
    }
}

/// Selects the paths that have not changed for `ageSeconds`, by the clock of the brick's node.
package struct PathAges: Hashable, Sendable, Codable {
    package var volume: VolumeID
    package var paths: [String]
    package var ageSeconds: Int64

    package init(volume: VolumeID, paths: [String], ageSeconds: Int64) {
        (self.volume, self.paths, self.ageSeconds) = (volume, paths, ageSeconds)
    }
}
