import ArgumentParser
import CLIClient
import RESTAPI

struct CARotate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rotate", abstract: "Replace the cluster's CAs without downtime.",
        discussion: """
            Example:
              glustercli cluster ca rotate --dry-run
              glustercli cluster ca rotate
              glustercli cluster ca show
            First, all nodes trust the new CAs as well as the old ones. Then the nodes get new \
            certificates, and finally they stop trusting the old CAs. The rotation runs in the \
            background and waits for nodes that are down. It invalidates existing join tokens.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions

    func run() async throws {
        try await running {
            let request = API.exchangeAuthorities()
            guard let outcome = try await common.apply(request, change)?.value else { return }
            try render(outcome, as: common.output, names: [outcome.message]) {
                outcome.message + "\nfollow the progress with glustercli cluster ca show\n"
            }
        }
    }
}
