import ArgumentParser
import CLIClient
import RESTAPI

struct PluginRemove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Unregister a plugin. This does not prevent it from registering again.",
        discussion: "Example: glustercli plugin delete tally")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The plugin's name.", completion: .names(in: API.pluginList())) var name: String

    func run() async throws {
        try await running {
            try common.refuseKey(
                because:
                    "the flag works only for changes that are saved in etcd, and plugin "
                    + "registrations are not saved there")
            let request = API.pluginRemove().query("name", name)
            if change.dryRun { return try await common.plan(request) }
            try await common.client.send(request)
            try common.printOutcome("plugin \(name) removed")
        }
    }
}
