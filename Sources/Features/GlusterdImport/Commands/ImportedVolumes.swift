import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

/// Imports volumes in batches and prints the result for each volume.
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
            for result in try await common.change(API.importVolumes(body: body), step: step).value {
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

    /// Starts the volumes that were started under glusterd, and waits for their bricks.
    mutating func start() async throws {
        for name in started {
            do {
                let request = try API.volumeStart(
                    name, body: VolumeStartReq(forceStartBricks: true))
                try await common.change(request, step: "start \(name)")
                try write("volume \(name) started\n")
            } catch let error as GD2Error {
                // Continue with the remaining volumes.
                hasFailed = true
                writeError("error: \(error.message)")
            }
        }
    }
}
