import Feature
import FeatureModel
import GD2Error
import GlusterModel
import VolumeData

/// A node that is down, or a failed device of a node that is up.
enum FailedPart: Hashable, Sendable {
    case node(PeerID)
    /// The value is a `Device.key`.
    case device(String)
}

/// The failed nodes and devices, and the state of each brick. While all bricks are online, a survey
/// queries no node.
struct FailureSurvey: Sendable {
    let volumes: [Volume]
    /// Excludes witnesses.
    let peers: [PeerID: Peer]
    let inventory: DeviceInventory
    /// Excludes nodes in maintenance, which may be switched off on purpose.
    private(set) var downNodes: Set<PeerID> = []
    /// The cause of each failure, by device key.
    private(set) var failedDevices: [String: String] = [:]
    /// The evidence that a down node is not powered off. See ``probeDownNodes(_:)``.
    private(set) var possiblyRunning: [PeerID: String] = [:]
    private var online: Set<BrickID> = []
    private var healing: Set<BrickID> = []

    init(_ core: any VolumeCore) async throws(GD2Error) {
        inventory = try await DeviceInventory(core)
        volumes = try await core.volumes()
        peers = try await core.peers().filter { !$0.value.isWitness }
        let expected = Set(peers.values.filter { !$0.isInMaintenance }.map(\.id))
        downNodes = expected.subtracting(try await Self.alive(expected, core))
        var suspects: Set<String> = []
        for volume in volumes {
            let reported = core.reportedOnline(of: volume)
            for brick in volume.topology.allBricks where !downNodes.contains(brick.peer) {
                if reported.contains(brick.id) {
                    online.insert(brick.id)
                } else if volume.isUp(brick), let key = brick.deviceKey {
                    suspects.insert(key)
                }
            }
        }
        try await findFailedDevices(suspects, on: expected.subtracting(downNodes), core)
    }

    /// Returns the failure that affects the brick, if any. A running brick counts as failed
    /// only if an administrator has marked its device as failed.
    func failure(of brick: Brick) -> FailedPart? {
        if downNodes.contains(brick.peer) { return .node(brick.peer) }
        guard !failedDevices.isEmpty, let key = brick.deviceKey, failedDevices[key] != nil,
            !online.contains(brick.id) || inventory.entries[key]?.device.state == .failed
        else { return nil }
        return .device(key)
    }

    /// The number of bricks on each failed part that has any.
    var failures: [FailedPart: Int] {
        var counts: [FailedPart: Int] = [:]
        guard !downNodes.isEmpty || !failedDevices.isEmpty else { return counts }
        for brick in volumes.flatMap(\.topology.allBricks) {
            if let part = failure(of: brick) { counts[part, default: 0] += 1 }
        }
        return counts
    }

    var damagedVolumes: [Volume] {
        volumes.filter { volume in volume.topology.allBricks.contains { failure(of: $0) != nil } }
    }

    /// New bricks count as current until ``findNewBricks(in:_:)`` has run for their volume.
    func state(of brick: Brick) -> VolumeHealth.BrickState {
        guard online.contains(brick.id) else { return .down }
        return healing.contains(brick.id) ? .healing : .current
    }

    func name(of peer: PeerID) -> String { peers[peer]?.name ?? "\(peer)" }

    func describe(_ part: FailedPart) -> (name: String, cause: String) {
        switch part {
        case .node(let peer): (name(of: peer), "the node is down")
        case .device(let key): (inventory.entries[key]?.name ?? key, failedDevices[key] ?? "")
        }
    }

    /// Adds hypothetical failures, for `what-if`.
    mutating func assume(_ parts: Set<FailedPart>) {
        for part in parts {
            switch part {
            case .node(let peer):
                downNodes.insert(peer)
                possiblyRunning[peer] = nil
            case .device(let key): failedDevices[key] = "the device has failed"
            }
        }
        for brick in volumes.flatMap(\.topology.allBricks) where brick.isOn(parts) {
            online.remove(brick.id)
        }
    }

    /// Finds the bricks that have not finished their first heal. The bricks of a node that does not
    /// respond are not known to be complete, so they count as healing too.
    mutating func findNewBricks(in chosen: [Volume], _ core: any VolumeCore) async {
        let redundant = chosen.filter { $0.topology.layout != .distribute }
        let nodes = redundant.flatMap(\.topology.bricks).filter { online.contains($0.id) }
            .map(\.peer)
        guard !nodes.isEmpty else { return }
        let unfilled = await core.query(CopyCalls.unfilled, true, on: Set(nodes))
            .compactMapValues { try? $0.get() }
        for volume in redundant {
            for brick in volume.topology.bricks
            where unfilled[brick.peer]?.contains(brick.path) != false
                || volume.head.unhealed?.contains(brick.index) == true
            {
                healing.insert(brick.id)
            }
        }
    }

    /// A fence asserts that no client can reach the node, and an expired lease does not prove that.
    /// Bricks keep running when gd2 stops or the node loses only its cluster network. Clients with
    /// the old volfile would then write to the old brick, and the new brick would miss those writes
    /// without a record. A node therefore counts as gone only if none of its addresses responds,
    /// even by refusing the connection.
    mutating func probeDownNodes(_ core: any VolumeCore) async {
        let up = peers.values.filter { !downNodes.contains($0.id) && !$0.isInMaintenance }
        let probers = Set(up.map(\.id).sorted().prefix(RepairLimits.watchers))
        // Floating addresses and container bridges exist on several nodes.
        let shared = Set(up.flatMap { $0.addresses + $0.interfaces })
        let failed = failures
        let down = peers.values.filter { failed[.node($0.id)] != nil }
        let found = await down.gather { peer -> [(PeerID, String)] in
            let ports = Self.ports(of: peer, without: shared)
            let answers = await core.query(HostCalls.blocked, ports, on: probers).values
                .compactMap { try? $0.get() }
            guard !answers.isEmpty else {
                return [(peer.id, "could not be confirmed as down by any other node")]
            }
            let open = ports.first { port in answers.contains { !$0.contains(port) } }
            guard let open else { return [] }
            return [(peer.id, "still responds at \(open.host)")]
        }
        possiblyRunning = Dictionary(found) { first, _ in first }
    }

    private static func ports(of peer: Peer, without shared: Set<String>) -> [PeerPort] {
        let port = peer.clientAddresses.first?.split(separator: ":").last.flatMap { Int($0) }
        let others = peer.interfaces.filter { !shared.contains($0) && !peer.addresses.contains($0) }
        return (peer.addresses + others).prefix(RepairLimits.addressesProbed).map {
            PeerPort(host: $0, port: port ?? 24_007)
        }
    }

    /// Needs two calls, because the planner omits excluded nodes while any other node is alive.
    private static func alive(_ nodes: Set<PeerID>, _ core: any VolumeCore) async throws(GD2Error)
        -> Set<PeerID>
    {
        let willing = try await core.workers(nodes.count, among: nodes)
        let avoiding = try await core.workers(nodes.count, among: nodes.subtracting(willing))
        return Set(willing + avoiding)
    }

    /// `suspects` are the keys of the devices that have an offline brick.
    private mutating func findFailedDevices(
        _ suspects: Set<String>, on nodes: Set<PeerID>, _ core: any VolumeCore
    ) async throws(GD2Error) {
        let devices = inventory.entries.values.map(\.device).filter { nodes.contains($0.peer) }
        let usages = await core.deviceUsage(of: devices.filter { suspects.contains($0.key) })
        for (key, usage) in usages where usage.isKnown { failedDevices[key] = usage.problem }
        for device in devices where device.state == .failed {
            failedDevices[device.key] = "the device is marked as failed"
        }
        guard !failedDevices.isEmpty else { return }
        // An administrator has chosen where the bricks of these devices go.
        for (key, order) in try await MoveOrder.table.current(core) where order.successor != nil {
            failedDevices[key] = nil
        }
    }
}

extension Brick {
    func isOn(_ parts: Set<FailedPart>) -> Bool {
        parts.contains(.node(peer)) || deviceKey.map { parts.contains(.device($0)) } == true
    }
}
