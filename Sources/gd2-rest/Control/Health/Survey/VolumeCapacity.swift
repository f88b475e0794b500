import GlusterModel
import RESTAPI
import VolumeData

/// A volume's usable size, and how long its free space will last.
struct VolumeCapacity {
    private struct FileSystem: Hashable {
        var peer: PeerID
        var id: UInt64
    }

    private static let horizonDays = 3_650.0

    private(set) var size = SizeInfo()
    /// Nil if the volume is not growing, or its growth is unknown.
    private(set) var secondsLeft: Int64?

    /// Nil if a set has no data brick that reported its usage.
    init?(of surveyed: SurveyedVolume) {
        let sets = surveyed.sets.map { set in
            set.filter { !$0.brick.isArbiter }.compactMap { found in
                found.vitals?.space.map {
                    (FileSystem(peer: found.brick.peer, id: $0.fileSystem), $0)
                }
            }
        }
        guard !sets.isEmpty, !sets.contains(where: \.isEmpty) else { return nil }
        // Bricks on the same file system share its space, as in GlusterFS's `shared-brick-count`.
        // An offline brick keeps its share, because its files are still there.
        var shares: [FileSystem: Double] = [:]
        for found in surveyed.sets.joined() where !found.brick.isArbiter {
            guard let id = found.vitals?.space?.fileSystem ?? found.vitals?.fileSystem else {
                continue
            }
            shares[FileSystem(peer: found.brick.peer, id: id), default: 0] += 1
        }
        let factor = Double(surveyed.volume.topology.layout.sizeFactor)
        var (capacity, used, free, growth) = (0.0, 0.0, 0.0, Double?.some(0))
        for set in sets {
            func values(_ value: (BrickUsage) -> Double?) -> [Double] {
                set.compactMap { key, usage in value(usage).map { $0 * factor / (shares[key] ?? 1) }
                }
            }
            capacity += values { Double($0.capacityBytes) }.min() ?? 0
            used += values { Double($0.usedBytes) }.max() ?? 0
            free += values { Double($0.freeBytes) }.min() ?? 0
            // A brick that is being filled grows faster than its set.
            let rate = values { $0.growthBytesPerDay.map { Double($0) } }.min()
            growth = growth.flatMap { sum in rate.map { sum + $0 } }
        }
        let bytes = { (value: Double) in UInt64(min(value, 0x1p63)) }
        size = SizeInfo(
            capacity: bytes(capacity), used: bytes(min(used, capacity)), free: bytes(free))
        if let growth, growth > 0, free / growth < Self.horizonDays {
            secondsLeft = Int64(free / growth * 86_400)
        }
    }
}
