import Feature
import FeatureModel
import GD2Error
import GlusterModel

/// Finds images that have no record after the store or a volume snapshot was restored.
enum UnlistedImages {
    static let healthCheck = HealthCheck(
        "block volumes", codes: ["IMAGE_UNLISTED"], examine: UnlistedImages.examine)

    @Sendable static func examine(_ core: any VolumeCore) async throws(GD2Error) -> [FeatureFinding]
    {
        let listed = try await core.takenNames(BlockImage.feature)
        let volumes = try await core.volumes()
        let hosts = Set(listed.values)
        return await core.findings(
            of: volumes.filter { hosts.contains($0.id) || BlockHosting.isAutomatic($0) }
        ) { volume -> FeatureFinding? in
            let peers = Set(volume.topology.bricks.map(\.peer))
            let answers = await core.query(BlockCalls.images, volume.id, on: peers)
            var (found, isComplete) = ([String](), true)
            for answer in answers.values {
                switch answer {
                case .success(let images): found += images
                // Older versions do not support the query.
                case .failure(let error): if error.code != .conflict { isComplete = false }
                }
            }
            let names = Set(found).filter { listed[$0] != volume.id }.sorted()
            guard let first = names.first else {
                // Unreachable nodes are reported in a separate finding.
                return isComplete ? nil : FeatureFinding.skipped(volume.name)
            }
            return FeatureFinding(
                code: "IMAGE_UNLISTED", isError: false, volume: volume.name,
                why: "the volume contains disk images that are not listed as block volumes: "
                    + names.prefix(10).joined(separator: ", "),
                next: "register each image again by creating a block volume with the same "
                    + "name, size and file system type (the image's data is preserved)",
                command:
                    "glustercli block create \(first) --hosting-volume \(volume.name) --size SIZE")
        }
    }
}
