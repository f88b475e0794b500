import CLIClient
import Glibc
import RESTAPI

extension CommonOptions {
    /// Prints the warnings for a migration. Prompts only on a terminal, so scripts keep working.
    func confirmMigration(of volume: String, options: [String: String]) throws {
        let warnings = migrationWarnings(for: volume, options: options)
        for warning in warnings { writeError("warning: \(warning)") }
        if !warnings.isEmpty, isatty(STDIN_FILENO) == 1 { try confirm("Start the migration?") }
    }
}
