import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// All devices and their bricks. Each plan modifies its own copy.
struct DeviceInventory: Sendable {
    struct Entry: Sendable {
        var device: Device
        var node: String
        var isInMaintenance = false
        private(set) var bricks: [(volume: VolumeName, brick: Brick)] = []
        /// Former bricks that are being deleted from the device.
        fileprivate(set) var departed: [DepartedBrick] = []
        private(set) var promised: UInt64 = 0
        /// Nil if the node has not been queried.
        var usage: DeviceUsage?
        /// The device's bricks in the trash, oldest first.
        var trash: [Brick] = []
        /// The gross size of the bricks that were added since `usage` was queried.
        private(set) var plannedBytes: UInt64 = 0

        init(_ device: Device, node: String) { (self.device, self.node) = (device, node) }

        var name: String { "\(node):\(device.path)" }
        var availableBytes: UInt64 { device.limit - min(device.limit, promised) }

        /// The space in the trash, which new bricks can reclaim.
        var trashBytes: UInt64 { trash.reduce(UInt64(0)) { $0 + ($1.space?.grossBytes ?? 0) } }

        /// Returns the bricks that the node would delete from the trash to create this brick.
        /// Other planned bricks do not count, because they are sparse and still empty by then.
        func evictions(for space: BrickSpace) -> [Brick] {
            guard let usage, usage.problem == nil else { return [] }
            let bytes = TrashEviction.shortage(grossBytes: space.grossBytes, freeBytes: usage.free)
            return TrashEviction.first(of: trash, freeing: bytes)
        }

        /// Whether writing `bytes` would fill the device enough for ``TrashSweeper`` to purge.
        func isCrowded(by bytes: UInt64) -> Bool {
            guard let usage, usage.problem == nil else { return false }
            let reserve = device.bytes / 100 * UInt64(100 - TrashSweeper.crowdedPercent)
            return usage.percent >= TrashSweeper.crowdedPercent || usage.free <= bytes + reserve
        }

        func trashRisk(of space: BrickSpace) -> TrashRisk {
            guard !trash.isEmpty, isCrowded(by: plannedBytes + space.grossBytes) else {
                return .kept
            }
            return evictions(for: space).isEmpty ? .purgedAsBrickFills : .purgedAtOnce
        }

        /// The fraction of the device that would be allocated after adding `more` bytes.
        func share(with more: UInt64 = 0) -> Double {
            (Double(promised) + Double(more)) / Double(max(1, device.limit))
        }

        fileprivate mutating func add(_ brick: Brick, of volume: VolumeName) {
            bricks.append((volume, brick))
            promised += brick.space?.promised ?? 0
            if usage != nil { plannedBytes += brick.space?.grossBytes ?? 0 }
        }

        fileprivate mutating func remove(_ brick: Brick) {
            guard let place = bricks.firstIndex(where: { $0.brick.id == brick.id }) else { return }
            promised -= bricks.remove(at: place).brick.space?.promised ?? 0
        }

        /// Returns the reason that `bytes` cannot be allocated, or nil if they can.
        func allocationBlocker(for bytes: UInt64) -> String? {
            if device.state != .enabled { return "device is marked as \(device.state.rawValue)" }
            if isInMaintenance { return "node is in maintenance" }
            if let problem = usage?.problem { return problem }
            guard bytes <= availableBytes else {
                return "not enough space (\(ByteSize.text(availableBytes)) free, "
                    + "\(ByteSize.text(bytes)) needed)"
            }
            // Snapshots and files from other programs use space that is not allocated to any brick.
            guard let usage,
                usage.percent >= DeviceHealth.fullPercent && trashBytes == 0
                    || Double(usage.free + trashBytes) * device.overcommit < Double(bytes)
            else { return nil }
            return "device is \(usage.percent)% full"
        }
    }

    /// Keyed by `Device.key`.
    var entries: [String: Entry] = [:]
    private(set) var volumes: [VolumeName: Volume] = [:]
    private let zones: [PeerID: String]
    /// The number of bricks on each node's devices.
    private(set) var load: [PeerID: Int] = [:]

    /// Ignores the devices of nodes that have left the cluster.
    init(devices: [Device], peers: [PeerID: Peer], volumes: [Volume]) {
        zones = peers.compactMapValues { $0.metadata[zoneMetadataKey] }
        for device in devices {
            guard let peer = peers[device.peer] else { continue }
            var entry = Entry(device, node: peer.name)
            entry.isInMaintenance = peer.isInMaintenance
            entries[device.key] = entry
        }
        for volume in volumes where volume.topology.capacity != nil {
            self.volumes[volume.name] = volume
            for brick in volume.topology.bricks { add(brick, of: volume.name) }
        }
    }

    init(_ core: any VolumeCore) async throws(GD2Error) {
        self.init(
            devices: Array(try await Device.table.all(core).values), peers: try await core.peers(),
            volumes: try await core.volumes())
        for gone in await core.departedBricks() {
            guard let key = gone.brick.deviceKey,
                entries[key]?.bricks.contains(where: { $0.brick.id == gone.brick.id }) == false
            else { continue }
            entries[key]?.departed.append(gone)
        }
    }

    /// Queries the usage and the trash of the devices of `peers`.
    mutating func survey(_ peers: Set<PeerID>, _ core: any VolumeCore) async {
        let devices = entries.values.map(\.device).filter { peers.contains($0.peer) }
        async let former = FormerSurvey(of: peers, core)
        let usages = await core.deviceUsage(of: devices)
        let trash = await former.records.flatMap(\.volume.trash)
        let bricks: [Brick] = trash.sorted { $0.since < $1.since }.map(\.brick)
        for (key, usage) in usages {
            entries[key]?.usage = usage
            entries[key]?.trash = bricks.filter { $0.deviceKey == key }
        }
    }

    /// Covers only the devices that have been surveyed.
    var hasTrash: Bool { entries.values.contains { !$0.trash.isEmpty } }

    var sorted: [Entry] { entries.values.sorted { $0.name < $1.name } }

    /// A node without a zone counts as its own zone, as in GD2.
    func zone(of peer: PeerID) -> String { zones[peer] ?? "\(peer)" }

    mutating func add(_ brick: Brick, of volume: VolumeName) {
        guard let key = brick.deviceKey else { return }
        entries[key]?.add(brick, of: volume)
        load[brick.peer, default: 0] += 1
    }

    mutating func remove(_ brick: Brick) {
        guard let key = brick.deviceKey else { return }
        entries[key]?.remove(brick)
        load[brick.peer, default: 0] -= 1
    }

    mutating func replace(_ old: Brick, by new: Brick, in volume: VolumeName) {
        remove(old)
        add(new, of: volume)
        guard let place = volumes[volume]?.topology.bricks.firstIndex(of: old) else { return }
        volumes[volume]?.topology.bricks[place] = new
    }

    /// Returns the space for sets of `bricks` equal bricks on different nodes, ignoring zones.
    func capacity(_ filter: DeviceFilter, bricks: Int, dataBricks: Int) -> CapacityInfo {
        var bytesByNode: [PeerID: Double] = [:]
        for entry in entries.values
        where filter.objection(to: entry.device, in: zone(of: entry.device.peer)) == nil {
            let net = BrickSpace.netBytes(
                in: entry.availableBytes, provisioner: entry.device.kind.rawValue)
            let isUsable =
                net >= SizeRequest.brickMin
                && entry.allocationBlocker(for: SizeRequest.brickMin) == nil
            bytesByNode[entry.device.peer, default: 0] += isUsable ? Double(net) : 0
        }
        // A node holds at most one brick of each set. Without the N largest nodes, the others must
        // therefore hold all but N bricks of each set.
        let largestFirst = bytesByNode.values.sorted(by: >)
        let brickBytes = (0..<bricks).map {
            largestFirst.dropFirst($0).reduce(0, +) / Double(bricks - $0)
        }
        let bytes = min((brickBytes.min() ?? 0) * Double(dataBricks), Double(SizeRequest.sizeMax))
        return CapacityInfo(available: UInt64(bytes), nodes: bytesByNode.count)
    }

    /// The device `path` of `peer`. Throws `notFound`.
    func entry(_ peer: Peer, _ path: String) throws(GD2Error) -> Entry {
        let plain = "/" + path.split(separator: "/").joined(separator: "/")
        guard let entry = entries[Device.key(peer.id, plain)] else {
            throw GD2Error(
                .notFound,
                "device \(peer.name):\(plain.prefix(200)) is not managed by gd2; "
                    + "see glustercli device list"
            )
        }
        return entry
    }
}

/// What a new brick does to the trash on its device, from best to worst.
enum TrashRisk: Comparable { case kept, purgedAsBrickFills, purgedAtOnce, unknown }

extension DepartedBrick {
    var blocker: String { "the old brick is being moved to its device's trash (job \(job))" }
}
