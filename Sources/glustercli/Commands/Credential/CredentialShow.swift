import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct CredentialShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a credential, and how to replace or revoke it.",
        discussion: "Example: glustercli credential show rest-secret")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The credential's name.") var name: String

    func run() async throws {
        try await running {
            let list = try await common.client.get(API.credentialList())
            guard let found = list.credentials.first(where: { $0.name == name }) else {
                try list.requireComplete()
                throw GD2Error(
                    .notFound, "no credential has this name; see glustercli credential list")
            }
            let fields: [(String, String?)] = [
                ("Name", found.name), ("State", found.state), ("Progress", found.progress),
                ("Grants", found.grants), ("Expires", found.expiryText), ("Replace", found.replace),
                ("Outside the cluster", found.elsewhere), ("Revoke", found.revoke),
            ]
            var text = ""
            for case (let label, let value?) in fields { text += "\(label): \(value)\n" }
            try render(found, as: common.output, names: [found.name]) { text }
        }
    }
}
