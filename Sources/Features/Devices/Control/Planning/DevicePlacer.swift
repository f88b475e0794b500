import FeatureModel
import GD2Error
import GlusterModel

/// Chooses devices for bricks. The bricks of a set are on different nodes, and no zone has more of
/// them than the set can lose. Within that, devices that can keep their trash are preferred. Next,
/// a volume is spread over devices and nodes, and the emptiest device and then the node with the
/// fewest bricks come first.
struct DevicePlacer: Sendable {
    var inventory: DeviceInventory
    var filter = DeviceFilter()
    /// Whether a set may depend on one zone.
    var allowsOneZone = false
    var sparesTrash = true
    /// With `sparesTrash`, whether devices with unknown usage rank last. This ends the search.
    var avoidsUnknown = false
    /// The first reason that each device was rejected for a brick, by device key.
    private(set) var rejections: [String: String] = [:]
    private var keepsDevice = false

    /// The maximum number of reasons in an error or a dry run.
    private static let reasonsShown = 20

    /// The lowest rank wins.
    private struct Rank {
        var safety: (Int, TrashRisk)
        var balance: (Int, Int, Double, Int, String)

        func precedes(_ other: Rank) -> Bool {
            if safety != other.safety { return safety < other.safety }
            return balance < other.balance
        }
    }

    init(_ inventory: DeviceInventory) { self.inventory = inventory }

    /// Lets the replacement of `old` use the same device, and the space that `old` is allocated.
    /// The device's limit is raised, because its node also counts both bricks until the commit.
    mutating func keepDevice(of old: Brick) {
        guard let key = old.deviceKey, let device = inventory.entries[key]?.device else { return }
        let bytes = Double(old.space?.promised ?? 0) / device.overcommit
        inventory.entries[key]?.device.bytes += UInt64(bytes.rounded(.up))
        keepsDevice = true
    }

    /// Places `set.count` bricks for `volume`, whose existing bricks are `others`. The caller
    /// assigns the indices.
    mutating func place(
        _ set: [BrickSpace], of volume: VolumeName, _ layout: SubvolumeLayout,
        beside others: [Brick]
    ) -> [Brick]? {
        var placed: [Brick] = []
        for space in set {
            guard
                let brick = choose(
                    space, beside: placed, of: others + placed, perZone: layout.canLose)
            else { return nil }
            inventory.add(brick, of: volume)
            placed.append(brick)
        }
        return placed
    }

    /// Places a replacement for `old` on another device, without making its set less
    /// fault-tolerant.
    mutating func replace(_ old: Brick, in volume: Volume) -> Brick? {
        guard let new = replacement(for: old, in: volume) else { return nil }
        inventory.replace(old, by: new, in: volume.name)
        return new
    }

    /// Chooses like ``replace(_:in:)``, but leaves the inventory unchanged.
    mutating func replacement(for old: Brick, in volume: Volume) -> Brick? {
        guard let space = volume.plannedSpace(for: old),
            let set = volume.topology.subvolumes.first(where: { $0.contains(old) })
        else { return nil }
        let zone = inventory.zone(of: old.peer)
        let before = set.count { inventory.zone(of: $0.peer) == zone }
        guard
            var new = choose(
                space, beside: set.filter { $0 != old }, of: volume.topology.bricks,
                perZone: max(before, volume.topology.layout.canLose),
                leaving: keepsDevice ? nil : old.deviceKey)
        else { return nil }
        (new.index, new.isArbiter) = (old.index, old.isArbiter)
        return new
    }

    private mutating func choose(
        _ space: BrickSpace, beside set: [Brick], of volume: [Brick], perZone: Int,
        leaving: String? = nil
    ) -> Brick? {
        let inZone = Self.counts(set.map { inventory.zone(of: $0.peer) })
        let (onDevice, onNode) = (
            Self.counts(volume.map(\.deviceKey)), Self.counts(volume.map(\.peer))
        )
        var best: (rank: Rank, entry: DeviceInventory.Entry)?
        for (key, entry) in inventory.entries where key != leaving {
            let peer = entry.device.peer
            let zone = inventory.zone(of: peer)
            var space = space
            space.provisioner = entry.device.kind.rawValue
            var why =
                filter.objection(to: entry.device, in: zone)
                ?? entry.allocationBlocker(for: space.promised)
            if why == nil, set.contains(where: { $0.peer == peer }) {
                why = "the node already has a brick of the same replica or disperse set"
            } else if why == nil, !allowsOneZone, inZone[zone, default: 0] >= perZone {
                why =
                    "if another brick were placed in zone \(zone), the volume would not survive "
                    + "the loss of that zone (use --force to override)"
            }
            if let why {
                if rejections[key] == nil { rejections[key] = why }
                continue
            }
            var risk: TrashRisk = sparesTrash ? entry.trashRisk(of: space) : .kept
            if sparesTrash, avoidsUnknown, entry.usage == nil { risk = .unknown }
            let balance = (
                onDevice[key, default: 0], onNode[peer, default: 0],
                entry.share(with: space.promised), inventory.load[peer, default: 0], key
            )
            let rank = Rank(safety: (inZone[zone, default: 0], risk), balance: balance)
            if best.map({ rank.precedes($0.rank) }) ?? true { best = (rank, entry) }
        }
        return best.flatMap { Self.brick(space, on: $0.entry) }
    }

    private static func counts<Key: Hashable>(_ keys: [Key]) -> [Key: Int] {
        keys.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    }

    private static func brick(_ wanted: BrickSpace, on entry: DeviceInventory.Entry) -> Brick? {
        var generator = SystemRandomNumberGenerator()
        var path: String
        repeat {
            // The number is also the XFS project ID, so avoid the small IDs that administrators
            // use.
            path = entry.device.brickPath(.random(in: 1_000_000_000...2_000_000_000))
        } while entry.bricks.contains { "\($0.brick.path)" == path }
        guard let valid = try? BrickPath(validating: path) else { return nil }
        var brick = Brick(
            id: BrickID(using: &generator), peer: entry.device.peer, path: valid, index: 0)
        brick.space = wanted
        brick.space?.device = entry.device.path
        brick.space?.provisioner = entry.device.kind.rawValue
        return brick
    }

    /// Returns the reason for each device that received none of `chosen`.
    func reasons(without chosen: [Brick]) -> [String] {
        let used = Set(chosen.compactMap(\.deviceKey))
        let lines = inventory.sorted.filter { !used.contains($0.device.key) }.map {
            entry -> String in
            let trash = entry.trash.isEmpty ? "" : " or can keep their trash"
            let usual = "not chosen, because other devices give a more even layout\(trash)"
            return "\(entry.name): \(rejections[entry.device.key] ?? usual)"
        }
        return Self.shortened(lines)
    }

    /// Returns an error that starts with `what` and lists why each device was rejected.
    func failure(_ what: String) -> GD2Error {
        guard !inventory.entries.isEmpty else {
            return GD2Error(
                .conflict,
                "\(what): the cluster has no devices (disks that gd2 creates bricks on); "
                    + "see glustercli device add --help")
        }
        let lines = inventory.sorted.compactMap { entry in
            rejections[entry.device.key].map { "\(entry.name): \($0)" }
        }
        let why =
            lines.isEmpty
            ? "the cluster has no other devices" : Self.shortened(lines).joined(separator: "; ")
        return GD2Error(.conflict, "\(what): \(why)")
    }

    private static func shortened(_ lines: [String]) -> [String] {
        let rest = lines.count - reasonsShown
        return rest <= 0
            ? lines : lines.prefix(reasonsShown) + ["and \(rest) more (see glustercli device list)"]
    }
}

extension SubvolumeLayout {
    /// The number of bricks that a set can lose and still accept writes, but at least 1.
    var canLose: Int {
        if case .disperse(_, let redundancy) = self {
            redundancy
        } else {
            max(1, (bricksCount - 1) / 2)
        }
    }

    var hasArbiter: Bool { if case .replicate(_, let arbiter) = self { arbiter } else { false } }
}
