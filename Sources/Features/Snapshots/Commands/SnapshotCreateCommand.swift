import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct SnapshotCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Take a snapshot of a volume.",
        discussion: """
            Example:
              glustercli snapshot create before-upgrade gv0 --description "Before GlusterFS 11"
              glustercli snapshot create nightly gv0 --timestamp --keep 7
            Clients can keep writing while the snapshot is taken. Synchronous operations such as \
            fsync pause briefly.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The snapshot's name.") var name: String
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String
    @Option(help: "A description to store with the snapshot.") var description: String?
    @Flag(help: "Append the time to the name, as in nightly_GMT_2026_01_31_23_59_59.")
    var timestamp = false
    @Option(help: "With --timestamp, keep only the newest N snapshots with this name.")
    var keep: Int?

    func run() async throws {
        try await running {
            let body = SnapCreateReq(
                volume: volume, name: name, hasTimestamp: timestamp, description: description,
                keep: keep)
            let operation = ChangeOperation(API.snapshotCreate(body: body)).confirmingLosses()
            guard let made = try await common.apply(operation, change)?.value else { return }
            try render(made, as: common.output, names: [made.info.name]) {
                "snapshot \(made.info.name) of volume \(made.volume) created\n"
            }
        }
    }
}
