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
                let grant = call.caller.grant
                var (count, started) = (0, [Volume]())
                for volume in state.volumes.values where Self.isVisible(volume.head, to: grant) {
                    count += 1
                    if volume.head.state == .started { started.append(volume) }
                }
                return Self.summary(of: await health(of: started, state), among: count)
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

    private static func isVisible(_ head: VolumeHead, to grant: Grant) -> Bool {
        head.snapshot == nil && (grant.volumes == nil || grant.covers("\(head.name)"))
    }

    /// Visits each volume once and sorts only names, because a `Volume` is expensive to copy.
    private func list(_ call: APICall, _ page: inout Page) async throws -> [VolumeHealthInfo] {
        let (state, grant) = (try cluster.current(), call.caller.grant)
        let (show, withBricks) = (call.query["show"]?.lowercased(), try call.flag("bricks"))
        if let show, !["started", "stopped", "unhealthy"].contains(show) {
            throw GD2Error(
                .invalid,
                "invalid value \"\(show)\" for parameter \"show\": "
                    + "expected started, stopped or unhealthy")
        }
        var peer: PeerID?
        if let name = call.query["node"] {
            try grant.require(API.getPeers.description, volume: nil)
            peer = try await cluster.local.names.peer(name, in: state).id
        }
        let search = call.query["search"]?.lowercased() ?? ""
        let isStarted = show.map { $0 != "stopped" }
        var matches: [(name: String, id: VolumeID)] = []
        func visit(_ volume: Volume) {
            guard Self.isVisible(volume.head, to: grant),
                isStarted == nil || isStarted == (volume.head.state == .started),
                peer.map({ volume.allBricks(of: $0).isEmpty }) != true
            else { return }
            let name = volume.name.description
            if search.isEmpty || name.lowercased().contains(search) {
                matches.append((name, volume.id))
            }
        }
        if let name = call.query["volume"] {
            if let volume = state.volume(named: name), "\(volume.name)" == name { visit(volume) }
        } else {
            for volume in state.volumes.values { visit(volume) }
        }
        // The page of unhealthy volumes is known only after all started volumes are examined.
        if show != "unhealthy", !page.isWhole {
            matches = page.take(matches.sorted { $0.name < $1.name }, key: \.name)
        }
        let volumes = matches.compactMap { state.volumes[$0.id] }
        let found = await health(of: volumes, state, withBricks: withBricks)
        guard show == "unhealthy" else { return found }
        return page.take(found.filter { $0.condition != "healthy" }, key: \.name)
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
