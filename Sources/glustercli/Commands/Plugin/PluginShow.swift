import ArgumentParser
import CLIClient
import RESTAPI

struct PluginShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a plugin.",
        discussion: "Example: glustercli plugin show tally")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The plugin's name.", completion: .names(in: API.pluginList())) var name: String

    func run() async throws {
        try await running {
            let all = try await common.client.get(API.pluginList())
            try common.showItem("plugin", name, in: all) { $0.name }
        }
    }
}
