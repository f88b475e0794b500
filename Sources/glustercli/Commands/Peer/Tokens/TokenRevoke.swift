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
    @Argument(help: "The token's ID, from glustercli peer token list.") var id: String

    func run() async throws {
        try await running {
            guard id.utf8.allSatisfy({ $0.isDigitOrLetter || $0 == UInt8(ascii: "-") }) else {
                throw GD2Error(
                    .invalid,
                    "invalid token ID \"\(id)\"; see glustercli peer token list")
            }
            let request = try API.joinTokenRevoke(id)
            if change.dryRun { return try await common.plan(request) }
            try await common.changeCluster(request)
            try common.printOutcome("token \(id) revoked")
        }
    }
}
