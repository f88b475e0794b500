import Feature
import FeatureAPI
import Formats
import GD2Error
import GlusterModel

/// The capacity limits for groups of volumes. Roles use the same name patterns.
struct CapacityLimits: Sendable {
    static let table = DeviceTable<CapacityLimit>(name: "capacity-limits")

    let all: [CapacityLimit]

    /// Throws if adding `bytes` to a new or existing volume would exceed a limit.
    func check(_ name: VolumeName, gets bytes: UInt64, _ inventory: DeviceInventory)
        throws(GD2Error)
    {
        for limit in all.filter({ $0.covers(name) }).map({ $0.counting(inventory.volumes.values) })
        {
            let used = limit.usedSize ?? 0
            if let size = limit.size, used + bytes > size {
                throw GD2Error(
                    .conflict,
                    "cannot allocate \(ByteSize.text(bytes)) to volume \(name): the capacity "
                        + "limit for volumes matching \(limit.volumes) would be exceeded "
                        + "(\(ByteSize.text(used)) "
                        + "of \(ByteSize.text(size)) used); see glustercli device limit list"
                )
            }
            if let count = limit.count, inventory.volumes[name] == nil,
                limit.usedCount ?? 0 >= count
            {
                throw GD2Error(
                    .conflict,
                    "cannot create volume \(name): "
                        + "the capacity limit for volumes matching \(limit.volumes) allows only "
                        + "\(count.counted("volume")); "
                        + "see glustercli device limit list"
                )
            }
        }
    }
}

extension CapacityLimits {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        all = try await Self.table.all(core).values.sorted { $0.volumes < $1.volumes }
    }
}

extension CapacityLimit {
    func covers(_ name: VolumeName) -> Bool {
        volumes.hasSuffix("*") ? "\(name)".hasPrefix(volumes.dropLast()) : "\(name)" == volumes
    }

    /// The bytes that a new volume may have, once the usage is filled in.
    var availableBytes: UInt64 {
        if let count, usedCount ?? 0 >= count { return 0 }
        return size.map { $0 - min($0, usedSize ?? 0) } ?? .max
    }

    /// Returns the limit with its current usage filled in.
    func counting(_ all: some Sequence<Volume>) -> CapacityLimit {
        let sizes = all.filter { covers($0.name) }.compactMap(\.topology.capacity)
        var limit = self
        (limit.usedSize, limit.usedCount) = (sizes.reduce(0, +), sizes.count)
        return limit
    }
}
