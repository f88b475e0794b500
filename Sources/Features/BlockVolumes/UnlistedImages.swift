import EventLoops
import Feature
import GD2Error
import GlusterModel
import HostSystem
import NIOCore

/// Finds images that have no record after the store or a volume snapshot was restored.
enum UnlistedImages {
    /// The names of the images on the node's bricks of a volume.
    static let question = NodeQuery<VolumeID, [String]>("block-volumes.images")
    /// Images may share the root directory with any number of other files.
    private static let namesMax = 10_000

    static let handler = NodeHandler(question) { id, node throws(GD2Error) in
        let roots = try await node.knownVolume(id).bricks(of: node.peer).map { "\($0.path)" }
        let names = await blocking(within: .seconds(3)) { roots.flatMap { images(in: $0, of: id) } }
        guard let names else { throw GD2Error(.unavailable, "reading a brick timed out") }
        return names
    }

    static func images(in root: String, of volume: VolumeID) -> [String] {
        (directoryEntries(root) ?? []).prefix(namesMax).filter { name in
            Xattrs("\(root)/\(name)", followsLinks: false).read(ImageFile.mark, atMost: 64)
                == Array("\(volume)".utf8) && !name.hasPrefix(".")
        }
    }

    @Sendable static func examine(_ core: any VolumeCore) async -> [FeatureFinding] {
        guard let listed = try? await core.takenNames(BlockImage.feature),
            let volumes = try? await core.volumes()
        else { return [] }
        let hosts = Set(listed.values)
        return await core.findings(
            of: volumes.filter { hosts.contains($0.id) || Hosting.isAutomatic($0) }
        ) { volume in
            let peers = Set(volume.topology.bricks.map(\.peer))
            // Unreachable nodes are reported in a separate finding.
            let found = await core.query(question, volume.id, on: peers).values.flatMap {
                (try? $0.get()) ?? []
            }
            let names = Set(found).filter { listed[$0] != volume.id }.sorted()
            guard let first = names.first else { return nil }
            return FeatureFinding(
                code: "IMAGE_UNLISTED", isError: false, volume: volume.name,
                why: "it contains images that are not listed as block volumes: "
                    + names.prefix(10).joined(separator: ", "),
                next: "recreate each image with the same size and type; its contents are kept",
                command:
                    "glustercli block create \(first) --hosting-volume \(volume.name) --size SIZE")
        }
    }
}
