import EventLoops
import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import RESTAPI
import StoreSchema
import Synchronization

@testable import FeatureControl
@testable import FeatureNode

/// Nodes h1 to h4, with the volumes gv0 and shared storage on the first three. A gateway is active
/// on its first node as soon as it is stored.
final class ExportSite: QuietCore {
    struct State {
        var volumes = ["gv0", SharedStorage.volumeName].map { ExportSite.volume($0) }
        var settings: [String: String] = [:]
        var events: [FeatureEvent] = []
        var calls: [String] = []
        var reads = 0
        var schema = 5
        var removed: Set<PeerID> = []
        var down: Set<UInt64> = []
        /// Overrides for a node's report, and for its response to the site query.
        var reports: [UInt64: GatewayReport] = [:]
        var sites: [UInt64: Result<GatewaySite, GD2Error>] = [:]
        var directory = GatewayCalls.DirectoryAccess.writable
        var elapsed = Duration.zero
    }

    let state = Mutex(State())

    static func id(_ number: UInt64) -> PeerID { PeerID(high: 0, low: number) }

    static func volume(_ name: String, copies: Int = 3) -> Volume {
        guard let valid = try? VolumeName(validating: name),
            let path = try? BrickPath(validating: "/b/" + name)
        else { preconditionFailure("invalid name") }
        var head = VolumeHead(
            id: VolumeID(high: 1, low: UInt64(name.count)), name: valid, state: .started,
            generation: 1, bricksCount: copies, digest: "")
        head.metadata[SharedStorage.metadataKey] = "enable"
        let bricks = (0..<copies).map {
            Brick(
                id: BrickID(high: 2, low: UInt64($0)), peer: id(UInt64($0 + 1)), path: path,
                index: $0)
        }
        let topology = Topology(layout: .replicate(copies: copies, arbiter: false), bricks: bricks)
        return Volume(head: head, topology: topology, options: [:])
    }

    /// Returns a site that has the gateway office.
    static func withGateway() async throws -> ExportSite {
        let site = ExportSite()
        try await site.addGateway("office", "10.0.0.50/24")
        return site
    }

    var records: ExportRecords {
        get throws { try ExportRecords(state.withLock { $0.settings }) }
    }

    func apply(_ make: (inout ExportChange) async throws -> Void) async throws {
        let clock = ServiceClock(
            now: { self.state.withLock { $0.elapsed } }, unixMs: { 1_000 },
            sleep: { time in self.state.withLock { $0.elapsed += time } })
        try await ExportChange.apply(
            RouteCall(caller: "", parameters: [:]), self, clock: clock, make)
    }

    /// Returns the error message of the dry run, or an empty string.
    func refusal(_ make: (inout ExportChange) async throws -> Void) async -> String {
        do { _ = try await ExportChange.plan(self, make) } catch {
            return (error as? GD2Error)?.message ?? "\(error)"
        }
        return ""
    }

    func addGateway(_ name: String, _ address: String, _ nodes: [String] = ["h1", "h2", "h3"])
        async throws
    {
        try await apply {
            try await $0.createGateway(GatewayCreateReq(name: name, address: address, nodes: nodes))
        }
    }

    static func share(
        _ path: String, name: String? = nil, on gateway: String = "office",
        _ change: (inout ExportOptions) -> Void = { _ in }
    ) -> ExportCreateReq {
        var (request, options) = (ExportCreateReq(volume: "gv0", gateway: gateway), ExportOptions())
        change(&options)
        (request.path, request.name, request.smb, request.options) = (path, name, true, options)
        return request
    }

    func add(_ request: ExportCreateReq) async throws {
        try await apply { try await $0.createExport(request) }
    }

    /// Returns one of the files that h1 generates for a gateway.
    func file(_ name: String, of gateway: String = "office") throws -> String {
        let records = try self.records
        let bundle = GatewayBundle(try records.gateway(gateway), in: records, on: Self.id(1))
        guard let text = bundle?.files[name] else { throw GD2Error(.notFound, "no file \(name)") }
        return text
    }

    /// Renames gv0.
    func rename(to text: String) throws {
        let name = try VolumeName(validating: text)
        state.withLock { state in
            let former = state.volumes[0].allNames
            state.volumes[0].head.formerNames = former
            state.volumes[0].head.name = name
        }
    }

    // MARK: VolumeCore

    func require(_ gate: FeatureGate) async throws(GD2Error) {
        if gate.schema > state.withLock({ $0.schema }) { throw GD2Error(.conflict, "upgrade h2") }
    }
    func peers() async throws(GD2Error) -> [PeerID: Peer] {
        (1...4).reduce(into: [:]) { (all, number: UInt64) in
            all[Self.id(number)] = Peer(
                id: Self.id(number), name: "h\(number)", addresses: [], clientAddresses: [])
        }
    }
    func allPeers() async throws(GD2Error) -> Set<PeerID> {
        Set(try await peers().keys).subtracting(state.withLock { $0.removed })
    }
    func peerName(_ peer: PeerID) -> String { "h\(peer.low)" }
    func place(of brick: Brick) -> String { name(of: brick) }
    func volumes() async throws(GD2Error) -> [Volume] { state.withLock { $0.volumes } }
    func volume(_ name: String) async throws(GD2Error) -> Volume {
        guard let volume = try await volumes().first(where: { "\($0.name)" == name }) else {
            throw GD2Error(.notFound, "no volume \(name)")
        }
        return volume
    }
    func storedRecords(_ feature: String, of volume: Volume) async throws(GD2Error) -> [String:
        [UInt8]]
    { [:] }
    func storeRecords(_ changes: [String: [UInt8]?], _ feature: String, of volume: Volume)
        async throws(GD2Error)
    {}
    func settings(_ feature: String) async throws(GD2Error) -> [String: String] {
        state.withLock {
            $0.reads += 1
            return $0.settings
        }
    }
    func setSettings(_ changes: [String: String?], _ feature: String) async throws(GD2Error) {
        state.withLock { for (key, value) in changes { $0.settings[key] = value } }
    }
    func emit(_ events: [FeatureEvent], of volume: Volume?) async throws(GD2Error) {
        state.withLock { $0.events += events }
    }
    func setOptions(_ changes: [String: String?], of volume: Volume, for call: RouteCall)
        async throws(GD2Error)
    {
        state.withLock { state in
            guard let index = state.volumes.firstIndex(where: { $0.id == volume.id }) else {
                return
            }
            for (key, value) in changes { state.volumes[index].options[key] = value }
        }
    }

    func send<Kind, Argument, Answer>(
        _ call: NodeCall<Kind, Argument, Answer>, _ argument: Argument, to peers: Set<PeerID>
    ) async -> [PeerID: Result<Answer, GD2Error>] {
        let state = state.withLock {
            $0.calls.append(call.name)
            return $0
        }
        return peers.reduce(into: [:]) { answers, peer in
            answers[peer] = Self.answer(call.name, on: peer, state).flatMap {
                ($0 as? Answer).map { .success($0) }
                    ?? .failure(GD2Error(.internal, "no such call"))
            }
        }
    }

    private static func answer(_ call: String, on peer: PeerID, _ state: State) -> Result<
        Any, GD2Error
    > {
        guard !state.down.contains(peer.low) else {
            return .failure(GD2Error(.unavailable, "down"))
        }
        switch call {
        case GatewayCalls.site.name:
            var site = GatewaySite()
            (site.interface, site.address) = ("eth0", "10.0.0.\(peer.low)")
            return (state.sites[peer.low] ?? .success(site)).map { $0 }
        case GatewayCalls.reports.name:
            let gateways = (try? ExportRecords(state.settings).gateways) ?? [:]
            return .success(
                gateways.mapValues { gateway in
                    var report = GatewayReport(
                        gateway.members.first?.peer == peer ? .active : .standby)
                    report.revision = gateway.revision
                    return state.reports[peer.low] ?? report
                })
        case GatewayCalls.directory.name, GatewayCalls.makeDirectory.name:
            return .success(state.directory)
        case SharedStorageCalls.brickPath.name: return .success("/ss")
        default: return .success(true)
        }
    }
}
