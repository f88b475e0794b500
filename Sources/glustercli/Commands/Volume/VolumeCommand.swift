import ArgumentParser
import FeatureCommands
import GD2Error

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
        ] + FeatureCommands.volume)

    /// Whether `words`, the rest of a command, is `force`.
    static func force(_ words: [String]) throws(GD2Error) -> Bool {
        guard words.isEmpty || words == ["force"] else {
            throw GD2Error(
                .invalid, "unexpected \"\(words.joined(separator: " "))\"; only force can follow")
        }
        return !words.isEmpty
    }
}
