import ArgumentParser
import CLIClient
import FeatureAPI
import RESTAPI

struct ImportVolumesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "volumes",
        abstract: "Import volumes in place, after you have stopped glusterd on all nodes.",
        discussion: """
            Example:
              glustercli import volumes
              glustercli import volumes gv0 gv1
            Volumes that were started under glusterd are started in gd2. See \
            docs/operators/import.md for the prerequisites.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volumes to import. Defaults to all volumes that are ready.")
    var names: [String] = []

    func run() async throws {
        try await running {
            let check = try await common.client.get(API.importCheck())
            let desired =
                names.isEmpty
                ? check.volumes.filter { $0.ready && !$0.imported }.map(\.name) : names
            guard !desired.isEmpty else {
                return writeError("no volume is ready to be imported; see glustercli import check")
            }
            if change.dryRun {
                return try await common.plan(
                    API.importVolumes(body: ImportVolumesReq(volumes: desired)))
            }
            var imported = ImportedVolumes(common)
            try await imported.take(desired)
            try await imported.start()
            guard !imported.hasFailed else { throw ExitCode(ExitStatus.failed.rawValue) }
        }
    }
}
