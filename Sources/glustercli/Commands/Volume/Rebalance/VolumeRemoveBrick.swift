import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeRemoveBrick: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove-brick",
        abstract: "Remove bricks from a volume, once their files are on others.",
        discussion: """
            Example:
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b start
              glustercli volume remove-brick gv0 status
              glustercli volume remove-brick gv0 h4:/disk1/b h5:/disk1/b h6:/disk1/b commit
              glustercli volume remove-brick gv0 replica 2 h3:/disk1/b force
            Clients continue. Of replicate and disperse volumes, name all bricks of a set.
            Actions:
              start    no new files go to these bricks, and those that they have move away
              status   what each node has done
              stop     the bricks stay, with the files that they have then
              commit   the bricks are removed, when no file is left on them
              force    they are removed at once; files that only they have are lost to the volume
            With replica, each set keeps fewer copies: name the bricks to remove of each set, and \
            commit. The others must be online and have all changes. force also removes bricks that \
            can't be asked for theirs, as of a dead node. Bricks that gd2 made, as with \
            volume create --size, go to the trash. The directories of other bricks are kept.
            If another node with bricks of the volume does not answer, start it first. If that is \
            impossible, power it off or make sure that no client can reach it, and name it with \
            --fence: started alone, it would send clients to the removed bricks too.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: JobOptions
    @OptionGroup var discard: DiscardOption
    @OptionGroup var fences: FenceOption
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: ArgumentHelp("[replica N] HOST:/PATH... ACTION", valueName: "bricks"))
    var words: [String]

    func run() async throws {
        try await running {
            try checkVolumeName(name)
            let removal = try RemovalWords(words)
            let operation = try removal.operation(
                on: name, fence: fences.field, discardsData: discard.discardData)
            switch operation {
            case .migration(let operation): try await common.apply(operation, change.change)
            case .removal(let operation):
                guard let done = try await common.perform(operation, change) else { return }
                let volume = try await done.volume(common.client)
                let count = removal.request.bricks.count
                try common.report(volume, "has \(count) fewer \(count == 1 ? "brick" : "bricks")")
            }
        }
    }
}
