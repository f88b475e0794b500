import ArgumentParser
import CLIClient
import RESTAPI

struct CertificateList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the clients that have a valid certificate.",
        discussion: "Example: glustercli certificate list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let clients = try await common.client.get(API.certificateList())
            try render(clients, as: common.output, names: clients.map(\.name)) {
                Table(
                    headers: ["CLIENT", "EXPIRES", "CA"],
                    rows: clients.map {
                        [$0.name, String($0.expires.prefix(10)), $0.outdated ? "old" : "current"]
                    }
                ).text
            }
        }
    }
}
