import ArgumentParser
import CLIClient
import RESTAPI

struct CredentialListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List credentials, without their values.",
        discussion: "Example: glustercli credential list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let list = try await common.client.get(API.credentialList())
            try render(list.credentials, as: common.output, names: list.credentials.map(\.name)) {
                Table(
                    headers: ["NAME", "STATE", "EXPIRES", "GRANTS"],
                    rows: list.credentials.map { [$0.name, $0.state, $0.expiryText, $0.grants] }
                ).text
            }
            try list.requireComplete()
        }
    }
}
