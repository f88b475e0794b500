import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct TokenRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke",
        abstract: "Revoke a token. Nodes that already joined are not affected.",
        discussion: "Example: glustercli peer token revoke ID")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The token, or its ID from glustercli peer token list.") var id: String

    func run() async throws {
        try await running {
            guard id.utf8.allSatisfy({ $0.isDigitOrLetter || "-_".utf8.contains($0) }) else {
                // The argument may contain a secret, so it is not quoted.
                throw GD2Error(
                    .invalid,
                    "invalid token ID: expected a token that starts with gd2-1-, "
                        + "or an ID from glustercli peer token list")
            }
            let request = try API.joinTokenRevoke(id)
            if change.dryRun { return try await common.plan(request) }
            try await common.changeCluster(request)
            try common.printOutcome(id.hasPrefix("gd2-") ? "token revoked" : "token \(id) revoked")
        }
    }
}
