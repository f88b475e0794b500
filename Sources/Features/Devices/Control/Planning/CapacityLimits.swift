import Feature
import FeatureAPI
import GD2Error
import GlusterModel

/// How much groups of volumes may have. Roles are for the same groups.
struct CapacityLimits: Sendable {
    static let shelf = DeviceShelf<CapacityLimit>(name: "capacity-limits")

    let all: [CapacityLimit]

    /// Throws if the volume, which may be new, must not get so many bytes more.
    func check(_ name: VolumeName, gets bytes: UInt64, _ inventory: DeviceInventory)
        throws(GD2Error)
    {
        for limit in all.filter({ $0.covers(name) }).map({ $0.counting(inventory.volumes.values) })
        {
            let used = limit.usedSize ?? 0
            if let size = limit.size, used + bytes > size {
                throw GD2Error(
                    .conflict,
                    "volumes \(limit.volumes) have \(ByteSize.text(used)) and may have "
                        + "\(ByteSize.text(size)), so \(name) cannot get \(ByteSize.text(bytes)): "
                        + "see glustercli device limit list")
            }
            if let count = limit.count, inventory.volumes[name] == nil,
                limit.usedCount ?? 0 >= count
            {
                throw GD2Error(
                    .conflict,
                    "there may be only \(count) of volumes \(limit.volumes): see "
                        + "glustercli device limit list"
                )
            }
        }
    }
}

extension CapacityLimits {
    init(_ core: any VolumeCore) async throws(GD2Error) {
        all = try await Self.shelf.all(core).values.sorted { $0.volumes < $1.volumes }
    }
}

extension CapacityLimit {
    func covers(_ name: VolumeName) -> Bool {
        volumes.hasSuffix("*") ? "\(name)".hasPrefix(volumes.dropLast()) : "\(name)" == volumes
    }

    /// With what its volumes have.
    func counting(_ all: some Sequence<Volume>) -> CapacityLimit {
        let sizes = all.filter { covers($0.name) }.compactMap(\.topology.capacity)
        var limit = self
        (limit.usedSize, limit.usedCount) = (sizes.reduce(0, +), sizes.count)
        return limit
    }
}
