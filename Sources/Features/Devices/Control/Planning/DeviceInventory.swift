import Feature
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import Transaction

/// All devices, and what is on them. A plan changes its own copy.
struct DeviceInventory: Sendable {
    struct Entry: Sendable {
        var device: Device
        var node: String
        var isInMaintenance = false
        private(set) var bricks: [(volume: VolumeName, brick: Brick)] = []
        /// Former bricks, which are being deleted from it.
        fileprivate(set) var departed: [DepartedBrick] = []
        private(set) var promised: UInt64 = 0
        /// Nil: its node was not asked.
        var usage: DeviceUsage?
        /// The total size of the device's bricks in the trash. New bricks can reclaim this space.
        var trashBytes: UInt64 = 0

        init(_ device: Device, node: String) { (self.device, self.node) = (device, node) }

        var name: String { "\(node):\(device.path)" }
        var room: UInt64 { device.limit - min(device.limit, promised) }

        /// The part of it that is promised, with so many bytes more.
        func share(with more: UInt64 = 0) -> Double {
            (Double(promised) + Double(more)) / Double(max(1, device.limit))
        }

        fileprivate mutating func add(_ brick: Brick, of volume: VolumeName) {
            bricks.append((volume, brick))
            promised += brick.space?.promised ?? 0
        }

        fileprivate mutating func remove(_ brick: Brick) {
            guard let place = bricks.firstIndex(where: { $0.brick.id == brick.id }) else { return }
            promised -= bricks.remove(at: place).brick.space?.promised ?? 0
        }

        /// Why it cannot give `bytes` more; nil if it can.
        func lack(of bytes: UInt64) -> String? {
            if device.state != .enabled { return "it is \(device.state.rawValue)" }
            if isInMaintenance { return "its node is in maintenance" }
            if let problem = usage?.problem { return problem }
            guard bytes <= room else {
                return "it has \(ByteSize.text(room)) left, and \(ByteSize.text(bytes)) are needed"
            }
            // Snapshots, and what others write there, take room that no brick was promised.
            guard let usage,
                usage.percent >= DeviceHealth.fullPercent && trashBytes == 0
                    || Double(usage.free + trashBytes) * device.overcommit < Double(bytes)
            else { return nil }
            return "it is \(usage.percent) % full"
        }
    }

    /// By the devices' keys.
    var entries: [String: Entry] = [:]
    private(set) var volumes: [VolumeName: Volume] = [:]
    private let zones: [PeerID: String]
    /// How many bricks on devices each node has.
    private(set) var load: [PeerID: Int] = [:]

    /// Devices of nodes that have left are none.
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
            devices: Array(try await Device.shelf.all(core).values), peers: try await core.peers(),
            volumes: try await core.volumes())
        for gone in await core.departedBricks() {
            guard let key = gone.brick.deviceKey,
                entries[key]?.bricks.contains(where: { $0.brick.id == gone.brick.id }) == false
            else { continue }
            entries[key]?.departed.append(gone)
        }
    }

    var sorted: [Entry] { entries.values.sorted { $0.name < $1.name } }

    /// A node without one is a zone of its own, as in GD2.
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

    /// The device `path` of `peer`. Throws `notFound`.
    func entry(_ peer: Peer, _ path: String) throws(GD2Error) -> Entry {
        let plain = "/" + path.split(separator: "/").joined(separator: "/")
        guard let entry = entries[Device.key(peer.id, plain)] else {
            throw GD2Error(
                .notFound,
                "\(peer.name) has no device \(plain.prefix(200)): see glustercli device list")
        }
        return entry
    }
}

extension DepartedBrick {
    var obstacle: String { "its old brick is being moved to the trash (job \(job))" }
}
