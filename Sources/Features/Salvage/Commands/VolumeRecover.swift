import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeRecover: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Find volumes on the disks and attach them, after the store (etcd) is lost.",
        discussion: """
            Example: glustercli volume recover --dry-run
            Each brick keeps a copy of its volume's configuration. Mount the data disks at their \
            old paths and join all nodes first. Bricks that gd2 created on LVM or in image files \
            are mounted automatically, also by a dry run.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var discard: DiscardOption
    @Argument(help: "Attach only the volume with this name or ID.") var name: String?
    @Option(help: ArgumentHelp("Also search this directory. Can be repeated.", valueName: "path"))
    var directory: [String] = []

    func run() async throws {
        try await running {
            var body = VolumeRecoverReq()
            body.volume = name
            body.directories = directory
            body.discardData = discard.field
            let request = API.volumeRecover(body: body)
            if change.dryRun { return try await common.plan(request) }
            try await common.confirmLoss(of: request, if: discard.discardData)
            let info = try await common.change(request).value
            let lines: [String] = info.attached.map { "volume \($0) attached\n" }
            try render(info, as: common.output, names: info.attached) {
                lines.isEmpty ? "found no volumes to attach\n" : lines.joined()
            }
            for note in info.notes { writeError("note: \(note)") }
            guard info.refused.isEmpty else {
                let names = info.refused.joined(separator: ", ")
                throw GD2Error(.conflict, "cannot attach \(names); see the notes above")
            }
        }
    }
}
