import Feature
import FeatureAPI
import FeatureModel
import GlusterModel

/// The doctor checks for bitrot detection.
enum BitrotHealth {
    static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let volumes = try? await core.volumes() else { return [] }
        let scrubbed = volumes.filter { $0.head.state == .started && BitrotOption.isOn($0) }
        return await core.findings(of: scrubbed) { await finding(of: $0, core) }
    }

    private static func finding(
        of volume: Volume, _ core: any VolumeCore
    ) async -> FeatureFinding? {
        let status = await BitrotRoutes.status(of: volume, core)
        let damaged = status.nodes.filter { !$0.corrupted.isEmpty }
        guard !damaged.isEmpty else {
            guard let node = status.missing.first else { return nil }
            return FeatureFinding(
                code: "SCRUB_UNKNOWN", isError: false, volume: volume.name,
                why: "cannot check \(node.name) for corrupted files: \(node.message)",
                next: "check that the node and its scrubber are running",
                command: "glustercli volume bitrot \(volume.name) scrub status")
        }
        let places = damaged.map { "\($0.errorCount) on \($0.name)" }
        return FeatureFinding(
            code: "FILES_CORRUPTED", isError: true, volume: volume.name,
            why: "the bitrot scrubber found corrupted files: " + places.joined(separator: ", "),
            next: "check the disks, and restore the files from healthy replicas",
            command: "glustercli volume bitrot \(volume.name) scrub status")
    }
}
