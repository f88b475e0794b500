import ArgumentParser

struct SnapshotCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshot", abstract: "Manage snapshots of the store on this node.",
        discussion: """
            Example: glustercli cluster snapshot list
            A store snapshot contains the configuration of volumes, nodes and options, but no \
            file data.
            """,
        subcommands: [SnapshotList.self, SnapshotSave.self, SnapshotRestore.self])
}
