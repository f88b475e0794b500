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

    package init() {}
}
