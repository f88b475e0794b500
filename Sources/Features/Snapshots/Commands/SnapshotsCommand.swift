import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshot", abstract: "Manage point-in-time snapshots of volumes.",
        discussion: """
            Example:
              glustercli snapshot create before-upgrade gv0
              glustercli snapshot list gv0
              glustercli volume stop gv0
              glustercli snapshot restore before-upgrade
            """,
        subcommands: [
            SnapshotCreateCommand.self, SnapshotListCommand.self, SnapshotInfoCommand.self,
            SnapshotRestoreCommand.self, SnapshotCloneCommand.self, SnapshotDeleteCommand.self,
            SnapshotActivateCommand.self, SnapshotDeactivateCommand.self,
            SnapshotStatusCommand.self, SnapshotSettingsCommand.self, SnapshotConfigCommand.self,
            SnapshotScheduleCommand.self,
        ])
}

extension CompletionKind {
    static let snapshots = names(in: API.snapshotListAll(), field: "snaps.snapinfo.name")
}
