import ArgumentParser
import CLIClient
import RESTAPI

struct CAShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the CAs that this node trusts.",
        discussion: """
            Example: glustercli cluster ca show
            During a rotation, both the old and the new CAs are listed. The output then also shows \
            the progress and the nodes that the rotation is waiting for.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.getAuthorities())
            try render(found, as: common.output, names: found.authorities.map(\.fingerprint)) {
                CAText.show(found)
            }
        }
    }
}
