import EventLoops
import GD2Error
import GlusterModel
import NIOCore
import RESTAPI
import StoreMirror
import VolumeData

/// The routes below `/v1/health`. They are cheaper than doctor, because they take the features'
/// findings from the event log and examine only the volumes that they return or count.
struct VolumeHealthRoute: Sendable {
    /// From worst to best.
    private static let conditions = ["unavailable", "read-only", "degraded", "unknown", "healthy"]

    let cluster: ClusterAccess
    let nodes: NodeBricks
    let events: EventLog

    var listed: [RouteHandler] {
        [
            .list(API.volumeHealth) { call, page in try await list(call, &page) },
            .read(API.healthSummary) { call in
                let state = try cluster.current()
                let all = Self.volumes(of: call, in: state)
                let started = await health(of: all.filter { $0.head.state == .started }, state)
                return Self.summary(of: started, among: all.count)
            },
        ]
    }

    static func summary(of started: [VolumeHealthInfo], among count: Int) -> HealthSummary {
        let ranked = started.map { info in
            let fill = info.size.map { Double($0.used) / Double(max($0.capacity, 1)) } ?? 0
            return (conditions.prefix { $0 != info.condition }.count, -fill, info)
        }
        let worst = ranked.sorted { ($0.0, $0.1, $0.2.name) < ($1.0, $1.1, $1.2.name) }
        return HealthSummary(
            volumes: count,
            conditions: Dictionary(started.compactMap(\.condition).map { ($0, 1) }) { $0 + $1 },
            worst: worst.prefix(Limits.worstVolumes).map(\.2))
    }

    private static func volumes(of call: APICall, in state: ClusterState) -> [Volume] {
        let grant = call.caller.grant
        var found = Array(state.volumes.values)
        if let name = call.query["volume"] {
            found = state.volume(named: name).map { "\($0.name)" == name ? [$0] : [] } ?? []
        }
        return found.filter {
            $0.head.snapshot == nil && (grant.volumes == nil || grant.covers("\($0.name)"))
        }
    }

    private func list(_ call: APICall, _ page: inout Page) async throws -> [VolumeHealthInfo] {
        let state = try cluster.current()
        var volumes = Self.volumes(of: call, in: state)
        if let text = call.query["search"]?.lowercased(), !text.isEmpty {
            volumes.removeAll { !"\($0.name)".lowercased().contains(text) }
        }
        if let name = call.query["node"] {
            try call.caller.grant.require(API.getPeers.description, volume: nil)
            let peer = try await cluster.local.names.peer(name, in: state).id
            volumes.removeAll { $0.allBricks(of: peer).isEmpty }
        }
        let withBricks = try call.flag("bricks")
        switch call.query["show"]?.lowercased() {
        case nil: break
        case "started": volumes.removeAll { $0.head.state != .started }
        case "stopped": volumes.removeAll { $0.head.state == .started }
        case "unhealthy":
            let started = volumes.filter { $0.head.state == .started }
            let found = await health(of: started, state, withBricks: withBricks)
            return page.take(found.filter { $0.condition != "healthy" }, key: \.name)
        case let other?:
            throw GD2Error(
                .invalid, "invalid show \"\(other)\": expected started, stopped or unhealthy")
        }
        if !page.isWhole { volumes = page.take(volumes.sortedByName()) { "\($0.name)" } }
        return await health(of: volumes, state, withBricks: withBricks)
    }

    /// Returns the volumes sorted by name.
    private func health(of volumes: [Volume], _ state: ClusterState, withBricks: Bool = false) async
        -> [VolumeHealthInfo]
    {
        let survey = BrickSurvey(
            nodes: nodes, state: state, timeout: nodes.local.patient.waits.read)
        let problems = Dictionary(grouping: events.announcedHealth.problems.values) {
            $0["volume.name"] ?? ""
        }
        let now = ServiceClock.system.unixMs() / 1_000
        return await survey.run(on: volumes).map { surveyed in
            let codes = problems["\(surveyed.volume.name)"]?.compactMap { $0["code"] }
            var info = surveyed.info(codes: Set(codes ?? []), now: now)
            info.layout = Self.layout(of: surveyed.volume.topology)
            if withBricks { info.bricks = surveyed.bricks.map(surveyed.info) }
            return info
        }
    }

    static func layout(of topology: Topology) -> String {
        let set =
            switch topology.layout {
            case .distribute: "distribute"
            case .replicate(let copies, let hasArbiter):
                "replica \(copies)" + (hasArbiter ? " + arbiter" : "")
                    + (topology.thinArbiter == nil ? "" : " + thin arbiter")
            case .disperse(let bricks, let spare): "disperse \(bricks - spare) + \(spare)"
            }
        let count = topology.subvolumes.count
        if topology.layout == .distribute { return count == 1 ? "1 brick" : "\(count) bricks" }
        return count == 1 ? set : "\(count) x \(set)"
    }
}

extension SurveyedVolume {
    fileprivate func info(_ found: SurveyedBrick) -> BrickHealthInfo {
        let (state, message) =
            switch found.state {
            case .online: ("online", "")
            case .offline(let message): ("offline", message)
            case .unreachable(let message): ("unreachable", message)
            case .unknown(let message): ("unknown", message)
            }
        var info = BrickHealthInfo(
            node: found.node, path: "\(found.brick.path)", state: state,
            isUnfilled: isUnfilled(found))
        info.message = message.isEmpty ? nil : message
        info.size = found.vitals?.space.map {
            SizeInfo(capacity: $0.capacityBytes, used: $0.usedBytes, free: $0.freeBytes)
        }
        info.healEntries = found.state == .online ? found.vitals?.heal?.count.entries : nil
        return info
    }
}
