import ArgumentParser

struct PluginCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plugin", abstract: "Manage the plugins of this node.",
        discussion: "Example: glustercli plugin list",
        subcommands: [PluginList.self, PluginShow.self, PluginRemove.self])
}
