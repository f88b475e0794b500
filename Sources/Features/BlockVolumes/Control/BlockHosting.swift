import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Chooses the hosting volume for a new image. Images are sparse, but count at their full size.
enum BlockHosting {
    enum Choice {
        case existing(Volume)
        case new(VolCreateReq)
    }

    /// These values match GlusterD2 (plugins/blockvolume/hostvol).
    private static let prefix = "block_hosting_volume_"
    private static let marks = ["block-hosting": "yes", "block-hosting-volume-auto-created": "yes"]
    private static let usualBytes: UInt64 = 5 << 30
    private static let usualCopies = 3
    /// Space for the XFS log. Another 3% is set aside for other XFS metadata and GlusterFS's
    /// `storage.reserve`.
    private static let overheadBytes: UInt64 = 128 << 20

    /// Whether gd2 created the volume, and deletes it with its last image. A clone inherits the
    /// metadata but not the name prefix.
    static func isAutomatic(_ volume: Volume) -> Bool {
        "\(volume.name)".hasPrefix(prefix) && marks.allSatisfy { volume.head.metadata[$0] == $1 }
    }

    static func choose(
        for image: BlockImage, _ request: BlockVolumeCreateReq, _ core: any VolumeCore
    ) async throws(GD2Error) -> Choice {
        if let name = request.hostingVolume, !name.isEmpty {
            let volume = try await core.startedVolume(name)
            if let freeBytes = try await freeBytes(in: volume, core), freeBytes < image.bytes {
                throw GD2Error(
                    .conflict,
                    "not enough space in volume \(volume.name) (\(ByteSize.text(freeBytes)) "
                        + "available); to add capacity, see glustercli volume grow --help"
                )
            }
            return .existing(volume)
        }
        let wanted = creation(for: image, request)
        // A volume that was never started is left over from an interrupted request.
        for volume in try await core.volumes()
        where isAutomatic(volume) && volume.head.state != .stopped && suits(volume, wanted) {
            if try await freeBytes(in: volume, core) ?? 0 >= image.bytes {
                return .existing(volume)
            }
        }
        return .new(wanted)
    }

    /// Returns the available space, or nil if it is unknown because gd2 did not create the bricks.
    private static func freeBytes(in volume: Volume, _ core: any VolumeCore) async throws(GD2Error)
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
        // A file cannot span sets.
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
