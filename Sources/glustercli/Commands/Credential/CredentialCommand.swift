import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct CredentialCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "credential", abstract: "List, replace and revoke keys, passwords and tokens.",
        discussion: "Example: glustercli credential list",
        subcommands: [
            CredentialListCommand.self, CredentialShow.self, CredentialReplace.self,
            CredentialRevoke.self, CredentialReportStolen.self,
        ])
}

extension CommonOptions {
    /// Prints `verb` before each changed credential, then what is left to do.
    func changeCredentials(
        _ operation: ChangeOperation<CredentialOutcome>, _ options: ChangeOptions, verb: String
    ) async throws {
        guard let outcome = try await apply(operation, options)?.value else { return }
        try render(outcome, as: output, names: outcome.changed) {
            outcome.changed.isEmpty
                ? "no credential was changed\n" : outcome.changed.map { "\(verb) \($0)\n" }.joined()
        }
        for note in outcome.notes { writeError("note: \(note)") }
        guard outcome.errors.isEmpty else {
            throw GD2Error(.conflict, outcome.errors.joined(separator: "\n"))
        }
    }
}

extension CredentialInfo {
    var expiryText: String {
        guard let expires else { return renews ? "unknown" : "never" }
        return String(TimeText.utc(expires).prefix(10)) + (renews ? " (renews)" : "")
    }
}

extension CredentialList {
    func requireComplete() throws(GD2Error) {
        guard !errors.isEmpty else { return }
        throw GD2Error(
            .unavailable, "cannot list all credentials: \(errors.joined(separator: "; "))")
    }
}
