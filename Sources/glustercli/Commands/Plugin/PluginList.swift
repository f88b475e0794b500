import ArgumentParser
import CLIClient
import RESTAPI

struct PluginList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List this node's plugins and their health.",
        discussion: "Example: glustercli plugin list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let plugins = try await common.client.get(API.pluginList())
            try render(plugins, as: common.output, names: plugins.map(\.name)) {
                Table(
                    headers: ["NAME", "HEALTH", "DESCRIPTION"],
                    rows: plugins.map {
                        [$0.name, $0.problem ?? "healthy", $0.description].map(\.onOneLine)
                    }
                ).text
            }
        }
    }
}
