import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI

/// What is needed to create a volume like the one that was backed up. It is in the backup's tags,
/// because reading a file from a large repository takes too long for a request.
struct BackupShape: Hashable {
    var layout: SubvolumeLayout
    /// Nil unless gd2 created the bricks.
    var capacity: UInt64?
    var hasThinArbiter: Bool
    /// The name in the handles of the volume's directory claims, if it is a pool.
    var poolName: String?

    /// The metadata by which the volume plugins find their pools.
    private static let poolKey = "claim.pool"

    init(of volume: Volume) {
        (layout, capacity) = (volume.topology.layout, volume.topology.capacity)
        hasThinArbiter = volume.topology.thinArbiter != nil
        let mark: String? = volume.head.metadata[Self.poolKey]
        poolName = volume.allNames.map(\.description).first { $0 == mark }
    }

    init?(tags: [String: String]) {
        let parts = tags["layout", default: ""].split(separator: "-")
        let numbers = parts.dropFirst().compactMap { UInt8($0) }.map(Int.init)
        switch (parts.first, numbers.count) {
        case ("distribute", 0): layout = .distribute
        case ("replica", 2) where numbers[0] > 0:
            layout = .replicate(copies: numbers[0], arbiter: numbers[1] > 0)
        case ("disperse", 2) where numbers[0] > 0:
            layout = .disperse(bricks: numbers[0], redundancy: numbers[1])
        default: return nil
        }
        capacity = tags["capacity"].flatMap { UInt64($0) }
        hasThinArbiter = tags["thin-arbiter"] != nil
        poolName = tags["pool"]
    }

    var tags: [String: String] {
        let text =
            switch layout {
            case .distribute: "distribute"
            case .replicate(let copies, let arbiter): "replica-\(copies)-\(arbiter ? 1 : 0)"
            case .disperse(let bricks, let redundancy): "disperse-\(bricks)-\(redundancy)"
            }
        let tags: [String: String?] = [
            "layout": text, "capacity": capacity?.description,
            "thin-arbiter": hasThinArbiter ? "yes" : nil, "pool": poolName,
        ]
        return tags.compactMapValues(\.self)
    }

    /// As in `volume create`.
    var text: String {
        switch layout {
        case .distribute: "distribute"
        case .replicate(let copies, let arbiter):
            "replica \(copies)" + (arbiter ? " arbiter 1" : "")
        case .disperse(let bricks, let redundancy): "disperse \(bricks) redundancy \(redundancy)"
        }
    }

    /// The errors are clauses about the new volume.
    func request(_ name: String, _ restore: BackupRestoreReq) throws(GD2Error) -> VolCreateReq {
        var request = VolCreateReq(name: name, subvols: [])
        (request.force, request.flags) = (restore.force, restore.flags)
        // A copy under another name must not offer a second claim for each name.
        if poolName == name { request.metadata = [Self.poolKey: name] }
        var bricks = restore.bricks ?? []
        let size = layout.bricksCount
        if hasThinArbiter, bricks.count > size, bricks.count % size == 1 {
            let last = bricks.removeLast()
            request.thinArbiter = "\(last.peerid):\(last.path)"
        }
        guard !bricks.isEmpty else {
            guard let bytes = restore.size ?? capacity else {
                throw GD2Error(
                    .invalid,
                    "volume \(name) does not exist; to create it with the original layout "
                        + "(\(text)), pass --bricks or --size"
                )
            }
            let set = subvolume([])
            (request.size, request.replica, request.arbiter) = (bytes, set.replica, set.arbiter)
            request.disperse = set.disperseCount
            request.disperseRedundancy = set.disperseRedundancy
            return request
        }
        guard restore.size == nil else {
            throw GD2Error(.invalid, "pass --bricks or --size, not both")
        }
        guard bricks.count.isMultiple(of: size) else {
            throw GD2Error(
                .invalid,
                "the original layout (\(text)) needs a multiple of \(size) bricks, "
                    + "got \(bricks.count); to use a different layout, create the volume first, "
                    + "then restore into it (--with-options also restores the saved options)")
        }
        request.subvols = stride(from: 0, to: bricks.count, by: size).map {
            subvolume(Array(bricks[$0..<$0 + size]))
        }
        return request
    }

    private func subvolume(_ bricks: [BrickReq]) -> SubvolReq {
        var set = SubvolReq(type: "distribute", bricks: bricks)
        switch layout {
        case .distribute: break
        case .replicate(let copies, let arbiter):
            (set.type, set.replica, set.arbiter) = ("replicate", copies, arbiter ? 1 : 0)
        case .disperse(let count, let redundancy):
            (set.type, set.disperseCount, set.disperseRedundancy) = ("disperse", count, redundancy)
        }
        return set
    }
}
