import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Take a snapshot of a volume.",
        discussion: """
            Example:
              glustercli snapshot create before-upgrade gv0 --description "GlusterFS 11 comes"
              glustercli snapshot create nightly gv0 --timestamp --keep 7
            Clients keep writing; what needs to be on the disk, such as fsync, waits for a moment.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.") var name: String
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Option(help: "What it is for.") var description: String?
    @Flag(help: "Add the time to its name: nightly_GMT_2026_01_31_23_59_59.")
    var timestamp = false
    @Option(help: "Keep so many with this name and a time, and delete older ones.")
    var keep: Int?

    func run() async throws {
        try await running {
            let body = SnapCreateReq(
                volume: volume, name: name, hasTimestamp: timestamp, description: description,
                keep: keep)
            let request = API.snapshotCreate(body: body)
            guard let made = try await common.apply(request, change)?.value else { return }
            try render(made, as: common.output, names: [made.info.name]) {
                "volume \(made.volume): snapshot \(made.info.name) is taken\n"
            }
        }
    }
}
