import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Placement
import RESTAPI
import Synchronization
import VolumeData

@testable import FeatureControl

/// A ``DeviceSite`` whose nodes and bricks can fail, with a clock that tests advance.
final class RepairSite: QuietCore {
    struct State {
        var now = Duration.seconds(1_000)
        var down: Set<PeerID> = []
        /// Down nodes whose addresses still respond.
        var responding: Set<String> = []
        var withoutREST: Set<PeerID> = []
        var offline: Set<BrickID> = []
        var unfilled: Set<BrickPath> = []
        var requests: [ReplaceBrickReq] = []
        /// `NAME VOLUME` for each event.
        var events: [String] = []
        /// Limits the caller to the volumes with this prefix.
        var grant = ""
        var isOverloaded = false
        var queries = 0
        var writes = 0
    }

    let devices: DeviceSite
    let state = Mutex(State())

    /// Creates `nodes` nodes with one device each. Node N has the address 10.0.0.N.
    init(nodes: Int) async throws {
        devices = try await DeviceSite(nodes: nodes)
        for node in 1...nodes { edit(node) { $0.addresses = ["10.0.0.\(node)"] } }
    }

    var holdsFailover: Bool { state.withLock { $0.isOverloaded } }
    var events: [String] { state.withLock { $0.events } }
    var requests: [ReplaceBrickReq] { state.withLock { $0.requests } }

    func runner() -> RepairRunner {
        RepairRunner(
            clock: ServiceClock(
                now: { self.state.withLock { $0.now } },
                unixMs: { self.state.withLock { $0.now.components.seconds * 1_000 } },
                sleep: { _ in }))
    }

    /// Creates a replica 3 volume with one brick on each of `nodes`.
    @discardableResult
    func create(
        _ name: String, on nodes: [Int] = [1, 2, 3], size: UInt64 = gib,
        _ change: (inout VolCreateReq) -> Void = { _ in }
    ) async throws -> Volume {
        try await devices.create(name, size) { request in
            request.limitPeers = nodes.map { "n\($0)" }
            change(&request)
        }
    }

    func edit(_ node: Int, _ change: (inout Peer) -> Void) {
        guard var peer = devices.state.withLock({ $0.peers[DeviceSite.id(node)] }) else { return }
        change(&peer)
        devices.state.withLock { [peer] in $0.peers[peer.id] = peer }
    }

    func setDown(_ nodes: Int...) {
        let ids = Set(nodes.map(DeviceSite.id))
        state.withLock { $0.down = ids }
    }

    /// Takes the node's bricks offline, and has the node report a problem with its device.
    func breakDevice(of node: Int) async throws {
        let peer = DeviceSite.id(node)
        let bricks = try await volumes().flatMap { $0.bricks(of: peer) }.map(\.id)
        state.withLock { $0.offline.formUnion(bricks) }
        devices.state.withLock {
            $0.usages[Device.key(peer, "/d1")] = DeviceUsage(problem: "the disk is gone")
        }
    }

    func finishHeals() { state.withLock { $0.unfilled = [] } }

    func enable(after seconds: Int = 60, atOnce: Int? = nil) async throws {
        try await request("RepairEnable", RepairConfig(afterSeconds: seconds, atOnce: atOnce))
    }

    func request(_ route: String, _ body: any Sendable = ()) async throws {
        let found = ControlPart.repair.routes.first { $0.description.name == route }
        _ = try await found?.answer(body, devices.call, self)
    }

    func status() async throws -> RepairInfo {
        let now = state.withLock { $0.now.components.seconds }
        return try await RepairRoutes.status(self, unixSeconds: now)
    }

    /// Runs the task on each node that has a runner, once for every 15 s.
    func pass(_ seconds: Int, _ runners: [Int: RepairRunner]) async throws {
        for _ in 0..<seconds / 15 {
            state.withLock { $0.now += .seconds(15) }
            for (node, runner) in runners.sorted(by: { $0.key < $1.key }) {
                try await runner.run(on: DeviceSite.id(node), self)
            }
        }
    }

    /// The sorted names of the nodes that have the volume's bricks.
    func nodes(of name: String) async throws -> [String] {
        try await volume(name).topology.bricks.map { peerName($0.peer) }.sorted()
    }

    // MARK: VolumeCore

    func volume(_ name: String) async throws(GD2Error) -> Volume { try await devices.volume(name) }
    func volumes() async throws(GD2Error) -> [Volume] {
        let grant = state.withLock { $0.grant }
        return try await devices.volumes().filter { "\($0.name)".hasPrefix(grant) }
    }
    func requireGrant(for volume: Volume) throws(GD2Error) {
        let grant = state.withLock { $0.grant }
        guard "\(volume.name)".hasPrefix(grant) else { throw GD2Error(.notAllowed, "no grant") }
    }
    func peers() async throws(GD2Error) -> [PeerID: Peer] { try await devices.peers() }
    func allPeers() async throws(GD2Error) -> Set<PeerID> { try await devices.allPeers() }
    func peer(_ name: String) async throws(GD2Error) -> Peer { try await devices.peer(name) }
    func peerName(_ peer: PeerID) -> String { devices.peerName(peer) }
    func place(of brick: Brick) -> String { devices.place(of: brick) }
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        try await devices.settings(feature)
    }
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        state.withLock { $0.writes += 1 }
        try await devices.setSettings(changes, feature)
    }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}

    func emit(_ events: [FeatureEvent], of volume: Volume?) async throws(GD2Error) {
        let suffix = volume.map { " \($0.name)" } ?? ""
        state.withLock { $0.events += events.map { $0.name + suffix } }
    }

    func reportedOnline(of volume: Volume) -> Set<BrickID> {
        let (down, offline) = state.withLock { ($0.down, $0.offline) }
        let running = volume.topology.allBricks.filter {
            volume.isUp($0) && !down.contains($0.peer)
        }
        return Set(running.map(\.id)).subtracting(offline)
    }

    func workers(_ count: Int, among peers: Set<PeerID>) async throws(GD2Error) -> [PeerID] {
        let working = try await self.peers().values.filter { !$0.isInMaintenance }
        let alive = Set(working.map(\.id)).subtracting(state.withLock { $0.down })
        return RolePlanner(excluded: Set(working.filter(\.avoidsRoles).map(\.id)))
            .workers(count, among: alive.intersection(peers))
    }

    func replaceBrick(_ request: ReplaceBrickReq, of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        state.withLock { $0.requests.append(request) }
        try await devices.replaceBrick(request, of: volume, for: call)
        let paths = try await self.volume("\(volume.id)").topology.bricks
            .filter { !volume.topology.bricks.contains($0) }.map(\.path)
        state.withLock { $0.unfilled.formUnion(paths) }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        let known = state.withLock { state in
            state.queries += 1
            return state
        }
        var answers: [PeerID: Result<Answer, GD2Error>] = [:]
        for peer in peers.subtracting(known.down) {
            if let answer = response(to: call.name, argument, from: peer, known) as? Answer {
                answers[peer] = .success(answer)
            } else {
                answers[peer] = await devices.send(call, argument, to: [peer])[peer]
            }
        }
        return answers
    }

    /// Returns `()` for the calls that the ``DeviceSite`` handles.
    private func response(to call: String, _ argument: Any, from peer: PeerID, _ known: State)
        -> Any
    {
        switch call {
        case CopyCalls.unfilled.name: return known.unfilled
        case CopyCalls.reports.name:
            let id = (argument as? CopyCalls.Bricks)?.volume
            let volume = devices.state.withLock { $0.volumes }.first { $0.id == id }
            var reports: [Int: CopyReport] = [:]
            for brick in volume?.bricks(of: peer) ?? [] {
                let isNew = known.unfilled.contains(brick.path)
                reports[brick.index] = CopyReport(isOnline: true, fill: isNew ? .healing : .filled)
            }
            return reports
        case HostCalls.blocked.name:
            return (argument as? [PeerPort] ?? []).filter { !known.responding.contains($0.host) }
        case TaskCalls.list.name:
            let task = TaskInfo(name: "repair", program: "", summary: "", deadlineSeconds: 1)
            return NodeTasks(known.withoutREST.contains(peer) ? [] : [task])
        default: return ()
        }
    }
}
