import ArgumentParser

struct GroupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "group", abstract: "Manage groups of options that are set together.",
        discussion: "Example: glustercli volume set gv0 group virt",
        subcommands: [GroupList.self, GroupShow.self, GroupCreate.self, GroupDelete.self])
}
