import ArgumentParser
import CLIClient
import RESTAPI

struct PluginRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove", abstract: "Forget a plugin until it registers again.",
        discussion: "Example: glustercli plugin remove tally")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The plugin's name.", completion: .names(at: "/v1/plugins")) var name: String

    func run() async throws {
        try await running {
            try common.refuseKey(because: "plugins are not kept in the store")
            let path = RoutePath.query("/v1/plugins", ["name": name])
            if change.dryRun { return try await common.plan("DELETE", path, nil) }
            _ = try await common.client.send("DELETE", path, nil)
            if common.output == .table { try write("plugin \(name) removed\n") }
        }
    }
}
