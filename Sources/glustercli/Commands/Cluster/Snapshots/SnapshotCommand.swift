import ArgumentParser

struct SnapshotCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshot", abstract: "Manage snapshots of the store on this node.",
        discussion: """
            Example: glustercli cluster snapshot list
            Snapshots contain the settings of volumes, nodes and options, but no files of volumes.
            """,
        subcommands: [SnapshotList.self, SnapshotSave.self, SnapshotRestore.self])
}
