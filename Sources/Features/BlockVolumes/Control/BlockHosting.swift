import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Finds the volume for a new image. Images are sparse, but each is counted with its full size.
enum BlockHosting {
    enum Choice {
        case existing(Volume)
        case new(VolCreateReq)
    }

    /// These are GlusterD2's (plugins/blockvolume/hostvol).
    private static let prefix = "block_hosting_volume_"
    private static let marks = ["block-hosting": "yes", "block-hosting-volume-auto-created": "yes"]
    private static let usualBytes: UInt64 = 5 << 30
    private static let usualCopies = 3
    /// XFS's log. A further 3 % go to its other tables and to GlusterFS's `storage.reserve`.
    private static let overheadBytes: UInt64 = 128 << 20

    /// Whether gd2 made it, and deletes it with its last image. A clone has only the marks.
    static func isAutomatic(_ volume: Volume) -> Bool {
        "\(volume.name)".hasPrefix(prefix) && marks.allSatisfy { volume.head.metadata[$0] == $1 }
    }

    static func choose(
        for image: BlockImage, _ request: BlockVolumeCreateReq, _ core: any VolumeCore
    ) async throws(GD2Error) -> Choice {
        if let name = request.hostingVolume, !name.isEmpty {
            let volume = try await core.startedVolume(name)
            if let room = try await room(in: volume, core), room < image.bytes {
                throw GD2Error(
                    .conflict,
                    "volume \(volume.name) has room for \(ByteSize.text(room)) only: see "
                        + "glustercli volume grow --help")
            }
            return .existing(volume)
        }
        let wanted = creation(for: image, request)
        // One that was never started is left from a request that was cut off.
        for volume in try await core.volumes()
        where isAutomatic(volume) && volume.head.state != .stopped && suits(volume, wanted) {
            if try await room(in: volume, core) ?? 0 >= image.bytes { return .existing(volume) }
        }
        return .new(wanted)
    }

    /// Nil: gd2 did not make its bricks, and cannot tell.
    private static func room(in volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
        -> UInt64?
    {
        guard let capacity = volume.topology.capacity else { return nil }
        let images = try await core.records(BlockImage.self, BlockImage.feature, of: volume)
        let taken = images.values.reduce(overheadBytes) { $0 + $1.bytes }
        return max(capacity / 100 * 97, taken) - taken
    }

    private static func creation(for image: BlockImage, _ request: BlockVolumeCreateReq)
        -> VolCreateReq
    {
        var generator = SystemRandomNumberGenerator()
        var wanted = VolCreateReq(name: prefix + "\(VolumeID(using: &generator))", subvols: [])
        let needed = ((image.bytes + overheadBytes) / 97 + 1) * 100
        wanted.size = max(request.hostSize.flatMap { $0 > 0 ? $0 : nil } ?? usualBytes, needed)
        // A file lies in one set.
        wanted.distribute = 1
        wanted.replica = request.hostReplica.flatMap { $0 == 0 ? nil : $0 } ?? usualCopies
        wanted.thinArbiter = request.hostThinArbiter.flatMap { $0.isEmpty ? nil : $0 }
        wanted.metadata = marks
        if let bytes = request.hostShardSize, bytes > 0 {
            wanted.options = ["features.shard": "on", "features.shard-block-size": "\(bytes)"]
        }
        return wanted
    }

    private static func suits(_ volume: Volume, _ wanted: VolCreateReq) -> Bool {
        let shards = volume.options["features.shard-block-size"].flatMap(ByteSize.bytes)
        return volume.topology.layout.bricksCount == wanted.replica
            && (volume.topology.thinArbiter == nil) == (wanted.thinArbiter == nil)
            && shards == wanted.options?["features.shard-block-size"].flatMap { Double($0) }
    }
}
