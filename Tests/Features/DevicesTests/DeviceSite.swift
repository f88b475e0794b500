import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import Synchronization
import Transaction

@testable import FeatureControl

let gib: UInt64 = 1 << 30

/// A cluster with the nodes n1, n2, … and their devices.
final class DeviceSite: QuietCore {
    struct State {
        var peers: [PeerID: Peer] = [:]
        var volumes: [Volume] = []
        var settings: [String: [String: String]] = [:]
        /// The keys of the settings from an earlier epoch.
        var restored: [String: Set<String>] = [:]
        /// Usage by device key. Devices without an entry are empty and healthy.
        var usages: [String: DeviceUsage] = [:]
        var requested: Set<PeerID> = []
        /// Fixed responses, by the name of the call.
        var responses: [String: any Sendable] = [:]
        /// What `replaceBrick` throws.
        var refusal: GD2Error?
        var fences: [[String]?] = []
        var departed: [DepartedBrick] = []
        var offline: Set<PeerID> = []
        var former: [FormerVolume] = []
        /// Whether each device has a snapshot.
        var hasDependents = false
        /// The objects of the reported losses.
        var lost: [String] = []
        /// The bricks that are missing from their disks.
        var missing: Set<BrickID> = []
        /// The result of setting up a device.
        var newDisk: Device?
        var mountPoint = "/d1"
        /// Every node's report.
        var disks = DiskReport()
    }

    let state = Mutex(State())
    let call = RouteCall(caller: "test", parameters: [:])

    static func id(_ node: Int) -> PeerID { PeerID(high: 1, low: UInt64(node)) }

    /// Creates `nodes` nodes, each with one device, `/d1`.
    convenience init(nodes: Int, each bytes: UInt64 = 100 * gib) async throws {
        self.init()
        for node in 1...nodes { try await add(node, "/d1", bytes) }
    }

    func add(
        _ node: Int, _ path: String, _ bytes: UInt64, zone: String? = nil,
        _ change: (inout Device) -> Void = { _ in }
    ) async throws {
        var peer = Peer(id: Self.id(node), name: "n\(node)", addresses: [], clientAddresses: [])
        peer.metadata[zoneMetadataKey] = zone
        state.withLock { [peer] in $0.peers[peer.id] = $0.peers[peer.id] ?? peer }
        var device = Device(peer: peer.id, path: path, kind: .btrfs, bytes: bytes)
        change(&device)
        try await Device.table.set(device.key, device, self)
    }

    func plan(_ name: String, _ size: UInt64, _ change: (inout VolCreateReq) -> Void = { _ in })
        async throws(GD2Error) -> SpacePlan
    {
        var request = VolCreateReq(name: name, subvols: [])
        (request.size, request.replica) = (size, 3)
        change(&request)
        return try await SpacePlanning(core: self).plan(.create(request))
    }

    @discardableResult
    func create(_ name: String, _ size: UInt64, _ change: (inout VolCreateReq) -> Void = { _ in })
        async throws -> Volume
    {
        let topology = try await plan(name, size, change).topology
        var generator = SystemRandomNumberGenerator()
        let head = VolumeHead(
            id: VolumeID(using: &generator), name: try VolumeName(validating: name),
            state: .started,
            generation: 1, bricksCount: topology.bricks.count, digest: "")
        let volume = Volume(head: head, topology: topology, options: [:])
        state.withLock { $0.volumes.append(volume) }
        return volume
    }

    /// `n1:/d1` for each brick.
    func places(_ bricks: some Sequence<Brick>) -> [String] {
        bricks.map { "\(peerName($0.peer)):\($0.space?.device ?? "")" }
    }

    /// Returns the message of the error that `body` throws, or "accepted".
    func refusal(_ body: () async throws -> Void) async -> String {
        do { try await body() } catch { return (error as? GD2Error)?.message ?? "\(error)" }
        return "accepted"
    }

    func send(_ route: String, _ body: any Sendable = (), _ parameters: [String: String] = [:])
        async throws -> (any Sendable)?
    {
        let found = ControlPart.devices.routes.first { $0.description.name == route }
        return try await found?.answer(
            body, RouteCall(caller: "test", parameters: parameters), self)
    }

    // MARK: VolumeCore

    func effects(of change: PlannedChange) async throws(GD2Error) -> DryRunInfo {
        let isUsed = state.withLock { $0.hasDependents }
        return DryRunInfo(changes: isUsed ? [PendingChange.loss(of: "snapshot/s", "")] : [])
    }

    func reportLosses(in plan: DryRunInfo, of volume: Volume?) async {
        state.withLock { $0.lost += plan.losses.map(\.object) }
    }

    func volume(_ name: String) async throws(GD2Error) -> Volume {
        guard
            let volume = try await volumes().first(where: {
                ["\($0.name)", "\($0.id)"].contains(name)
            })
        else {
            throw GD2Error(.notFound, name)
        }
        return volume
    }
    func volumes() async throws(GD2Error) -> [Volume] { state.withLock { $0.volumes } }
    func departedBricks() async -> [DepartedBrick] { state.withLock { $0.departed } }
    func reportedOnline(of volume: Volume) -> Set<BrickID> {
        let offline = state.withLock { $0.offline }
        let started = volume.topology.allBricks.filter(volume.isUp)
        return Set(started.filter { !offline.contains($0.peer) }.map(\.id))
    }
    func peers() async throws(GD2Error) -> [PeerID: Peer] { state.withLock { $0.peers } }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { Set(try await peers().keys) }
    func peer(_ name: String) async throws(GD2Error) -> Peer {
        guard
            let peer = try await peers().values.first(where: {
                [$0.name, "\($0.id)"].contains(name)
            })
        else { throw GD2Error(.notFound, "there is no peer \(name)") }
        return peer
    }
    func peerName(_ peer: PeerID) -> String { "n\(peer.low)" }
    func place(of brick: Brick) -> String { "\(peerName(brick.peer)):\(brick.path)" }
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        state.withLock { $0.settings[feature] ?? [:] }
    }
    func restoredSettings(_ feature: String) async throws(GD2Error) -> Set<String> {
        state.withLock { $0.restored[feature] ?? [] }
    }
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        state.withLock {
            for (key, value) in changes { $0.settings[feature, default: [:]][key] = value }
            $0.restored[feature]?.subtract(changes.keys)
        }
    }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}

    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        state.withLock { $0.fences.append(request.fence) }
        try await change(volume, request, by: SpaceRequest.replace)
    }

    func planBrickReplacement(_ request: ReplaceBrickReq, of volume: Volume)
        async throws(GD2Error) -> DryRunInfo
    {
        if let refusal = state.withLock({ $0.refusal }) { throw refusal }
        return DryRunInfo(changes: [])
    }

    private func diskResponse(to name: String, _ argument: any Sendable) -> (any Sendable)? {
        let known = state.withLock { $0 }
        if let response = known.responses[name] { return response }
        if name == ReplacementCalls.mountPoint.name { return known.mountPoint }
        if name == DeviceCalls.health.name { return known.disks }
        if name == ReplacementCalls.examine.name, let bricks = argument as? [VolumeBrick] {
            return bricks.map {
                known.missing.contains($0.brick.id) ? BrickPresence.blank : .present
            }
        }
        guard let setup = argument as? DeviceSetup, let disk = known.newDisk else { return nil }
        if !setup.isPlan { state.withLock { $0.usages[disk.key] = nil } }
        return DeviceSetup.Outcome(device: disk)
    }

    func addSuccessor(_ request: ReplaceBrickReq, to volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        try await change(volume, request, by: SpaceRequest.succeed)
    }

    /// The first call starts the removal, and the second removes the brick.
    func retire(_ brick: Brick, of volume: Volume, for call: RouteCall) async throws(GD2Error) {
        guard volume.leaving.isSubset(of: [brick.index]) else { throw GD2Error(.conflict, "busy") }
        var next = volume
        var task = VolumeTask(id: "", command: "", startedMs: 0, for: volume.topology)
        task.leaving = [brick.index]
        next.head.tasks = volume.leaving.isEmpty ? ["rebalance": task] : nil
        if !volume.leaving.isEmpty { next.topology.bricks.removeAll { $0 == brick } }
        state.withLock { [next] in $0.volumes = $0.volumes.map { $0.id == next.id ? next : $0 } }
    }

    private func change(
        _ volume: Volume, _ request: ReplaceBrickReq,
        by spec: (Brick, Volume, ReplaceBrickReq) -> SpaceRequest
    ) async throws(GD2Error) {
        if let refusal = state.withLock({ $0.refusal }) { throw refusal }
        let volume = try await self.volume("\(volume.name)")
        guard let old = volume.topology.bricks.first(where: { "\($0.path)" == request.oldPath })
        else { throw GD2Error(.notFound, "no such brick") }
        let topology = try await SpacePlanning(core: self).plan(spec(old, volume, request)).topology
        state.withLock { state in
            for place in state.volumes.indices where state.volumes[place].id == volume.id {
                state.volumes[place].topology = topology
            }
        }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        if let response = diskResponse(to: call.name, argument), let answer = response as? Answer {
            return peers.reduce(into: [:]) { $0[$1] = .success(answer) }
        }
        let former = state.withLock { $0.former }
        if !former.isEmpty, let answer = former as? Answer {
            return peers.reduce(into: [:]) { $0[$1] = .success(answer) }
        }
        let usages = state.withLock { state in
            state.requested.formUnion(peers)
            return (argument as? [Device] ?? []).reduce(into: [String: DeviceUsage]()) {
                $0[$1.key] = state.usages[$1.key] ?? DeviceUsage(free: $1.bytes, percent: 0)
            }
        }
        guard let answer = usages as? Answer ?? true as? Answer else { return [:] }
        return peers.reduce(into: [:]) { $0[$1] = .success(answer) }
    }
}
