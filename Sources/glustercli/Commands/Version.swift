import ArgumentParser
import CLIClient
import RESTAPI

struct Version: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version",
        abstract: "Show the versions of gd2-rest and its API.",
        discussion: "Example: glustercli version -o json")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let version = try await common.client.get(API.getVersion())
            try render(version, as: common.output, names: [version.glusterdVersion]) {
                "gd2 \(version.glusterdVersion), API version \(version.apiVersion)\n"
            }
        }
    }
}
