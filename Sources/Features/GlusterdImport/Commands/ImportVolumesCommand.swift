import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportVolumesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "volumes",
        abstract: "Take volumes over, with their files, after glusterd was stopped on all nodes.",
        discussion: """
            Example:
              glustercli import volumes
              glustercli import volumes gv0 gv1
            Volumes that glusterd had started are started. docs/operators/import.md has the steps \
            before.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "Only these volumes; without a name, all that are ready.")
    var names: [String] = []

    func run() async throws {
        try await running {
            let check = try await common.client.get(API.importCheck())
            let wished =
                names.isEmpty
                ? check.volumes.filter { $0.ready && !$0.imported }.map(\.name) : names
            guard !wished.isEmpty else {
                return writeError("no volume is ready to be imported: see glustercli import check")
            }
            if change.dryRun {
                return try await common.plan(
                    API.importVolumes(body: ImportVolumesReq(volumes: wished)))
            }
            var imported = ImportedVolumes(common)
            try await imported.take(wished)
            try await imported.start()
            guard !imported.hasFailed else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}
