import ArgumentParser
import CLIClient
import RESTAPI

struct CredentialRevoke: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "revoke", abstract: "Stop accepting a credential.",
        discussion: "Example: glustercli credential revoke rest-secret")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The credential's name.") var name: String
    @Flag(help: "Revoke the credential even if it is in use.") var force = false

    func run() async throws {
        try await running {
            let request = API.credentialRevoke(body: CredentialReq(name: name, force: force))
            try await common.changeCredentials(
                ChangeOperation(request, confirmingPlan: "Revoke the credential?"), change,
                verb: "revoked")
        }
    }
}
