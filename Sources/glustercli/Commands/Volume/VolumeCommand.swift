import ArgumentParser
import FeatureCommands

struct VolumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "volume", abstract: "Manage volumes.",
        discussion: """
            Example:
              glustercli volume list
              glustercli volume status gv0
            """,
        subcommands: [
            VolumeCreate.self, VolumeDelete.self, VolumeStart.self, VolumeStop.self,
            VolumeRename.self,
            VolumeList.self, VolumeInfoCommand.self, VolumeSet.self,
            VolumeGet.self, VolumeReset.self, VolumeAddBrick.self,
            VolumeReplaceBrick.self, VolumeResetBrick.self, VolumeMoveBrick.self,
            VolumeRestartBricks.self,
            VolumeEditMetadata.self,
            GroupCommand.self,
        ] + sortedByName)

    /// The help lists these after the basic commands.
    private static var sortedByName: [any ParsableCommand.Type] {
        let core: [any ParsableCommand.Type] = [
            VolumeHeal.self, VolumeRebalance.self, VolumeRemoveBrick.self,
            VolumeAccessCommand.self, VolumeDependentsCommand.self,
        ]
        return (core + FeatureCommands.volume).sorted {
            $0.configuration.commandName ?? "" < $1.configuration.commandName ?? ""
        }
    }
}
