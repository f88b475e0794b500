import ArgumentParser
import CLIClient
import Formats
import RESTAPI

struct VolumeRemoveBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-brick",
        abstract: "Migrate files off bricks and remove the bricks from a volume.",
        discussion: """
            Example:
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b start
              glustercli volume remove-brick gv0 status
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b commit
              glustercli volume remove-brick gv0 replica 2 h3:/disk1/b force
            Clients stay connected. For a replicated or dispersed volume, list every brick of each \
            replica or disperse set that you want to remove.
            Actions:
              start    migrate files off the bricks, and store no new files on them
              status   show the progress on each node
              stop     cancel the removal; the bricks keep their remaining files
              commit   remove the bricks after all files have migrated
              force    remove the bricks now; the volume loses files stored only on them
            To reduce the replica count, specify replica N, list the bricks to remove from each \
            set, and use the commit action. The remaining bricks must be online and fully healed. \
            If a brick cannot be checked for unhealed changes, for example because its node has \
            failed, use the force action instead.
            After removal, bricks that gd2 created (volume create --size) go to gd2's trash and \
            are deleted later (see glustercli trash list). \
            The directories of other bricks stay on disk.
            If a node with bricks of this volume is unreachable, bring it back online first. A \
            node that misses this change could later direct clients to the removed bricks. If you \
            cannot bring the node back, power it off or block all clients from reaching it, then \
            add --fence HOST.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var discard: DiscardOption
    @OptionGroup var fences: FenceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("[replica N] HOST:/PATH... ACTION", valueName: "bricks"))
    var arguments: [String]

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let removal = try RemovalArguments(arguments)
            let operation = try removal.operation(
                on: name, fence: fences.field, discardsData: discard.discardData)
            switch operation {
            case .migration(let operation): try await common.apply(operation, change.change)
            case .removal(let operation):
                guard let done = try await common.perform(operation, change) else { return }
                let volume = try await done.volume(common.client)
                let count = removal.request.bricks.count
                try common.report(volume, "updated: removed \(count.counted("brick"))")
            }
        }
    }
}
