import CLIClient
import GD2Error
import GlusterdImportAPI
import RESTAPI

/// Imports volumes one batch after the other, and says what has become of each.
struct ImportedVolumes {
    let common: CommonOptions
    private(set) var hasFailed = false
    private var started: [String] = []

    init(_ common: CommonOptions) { self.common = common }

    mutating func take(_ names: [String]) async throws {
        for start in stride(from: 0, to: names.count, by: ImportVolumesReq.volumesMax) {
            let some = names[start..<min(start + ImportVolumesReq.volumesMax, names.count)]
            let body = ImportVolumesReq(volumes: Array(some))
            let step = "import " + some.joined(separator: " ")
            let answer = try await common.change("POST", "/v1/import/volumes", body, step: step)
            for result in try APIClient.decode([ImportResult].self, answer.body) {
                if let message = result.message {
                    hasFailed = true
                    writeError("error: \(message)")
                    continue
                }
                try write("volume \(result.name) imported\n")
                if result.started == true { started.append(result.name) }
            }
        }
    }

    /// Waits for the bricks of those that glusterd had started.
    mutating func start() async throws {
        for name in started {
            do {
                _ = try await common.change(
                    "POST", RoutePath.volume(name) + "/start",
                    VolumeStartReq(forceStartBricks: true), step: "start \(name)")
                try write("volume \(name) started\n")
            } catch let error as GD2Error {
                // The others need not wait for it.
                hasFailed = true
                writeError("error: \(error.message)")
            }
        }
    }
}
