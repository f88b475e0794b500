import GlusterModel
import RESTAPI
import StoreAPI

/// The cluster's health according to the event log. The log is the only record of what has been
/// announced, so any node can take over. A problem whose event has expired is announced again.
struct AnnouncedHealth: Hashable, Sendable {
    static let problem = "health.problem"
    static let resolved = "health.resolved"
    static let volumeChanged = "volume.health.changed"
    static let disconnected = "peer.disconnected"
    static let connected = "peer.connected"
    private static let healthy = VolumeHealth.State.healthy.rawValue

    /// The data of each open problem's event, by finding ID.
    private(set) var problems: [String: [String: String]] = [:]
    /// The data of the last event of each started volume that is not healthy, by volume ID.
    private(set) var volumes: [String: [String: String]] = [:]
    private(set) var unreachable: Set<String> = []

    init(_ events: some Sequence<EventInfo>) {
        for event in events {
            let data = event.data ?? [:]
            switch event.name {
            case Self.problem: problems[data["finding.id"] ?? ""] = data
            case Self.resolved: problems[data["finding.id"] ?? ""] = nil
            case Self.volumeChanged:
                let isOver = [Self.healthy, "stopped", "deleted"].contains(data["condition"])
                volumes[data["volume.id"] ?? ""] = isOver ? nil : data
            case Self.disconnected: unreachable.insert(data["peer.name"] ?? "")
            case Self.connected, EventName.peerRemoved.rawValue:
                unreachable.remove(data["peer.name"] ?? "")
            default: break
            }
        }
    }

    /// The codes of the open problems that `gaps` may hide, by volume name.
    func codes(hiddenBy gaps: CheckGaps) -> [String: Set<String>] {
        var hidden: [String: Set<String>] = [:]
        for data in problems.values {
            guard let code = data["code"], let volume = data["volume.name"] else { continue }
            if gaps.mayHide(code, ofVolume: volume) { hidden[volume, default: []].insert(code) }
        }
        return hidden
    }

    /// A difference between the announced and the current health.
    struct Change: Sendable {
        /// The same in every examination that finds this difference.
        var key: String
        var event: StoredEvent
    }

    /// `peers` has the ID of each node, by name. `uncertain` names the volumes with a brick that
    /// was not checked; their problems stay open, as do those that `gaps` may hide.
    func changes(
        to found: DoctorInfo, peers: [String: String], uncertain: Set<String>, gaps: CheckGaps
    ) -> [Change] {
        let down = Set(found.findings.filter { $0.code == "PEER_SILENT" }.compactMap(\.name))
        return nodeChanges(down, peers) + problemChanges(found.findings, down, uncertain, gaps)
            + volumeChanges(found.volumes ?? [])
    }

    private func nodeChanges(_ down: Set<String>, _ peers: [String: String]) -> [Change] {
        down.symmetricDifference(unreachable).sorted().compactMap { name in
            guard let id = peers[name] else { return nil }
            let (event, gluster) =
                down.contains(name)
                ? (Self.disconnected, "PEER_DISCONNECT") : (Self.connected, "PEER_CONNECT")
            return Change(
                key: "\(event) \(id)",
                event: StoredEvent(event, gluster: gluster, ["peer.name": name, "peer.id": id]))
        }
    }

    private func problemChanges(
        _ findings: [FindingInfo], _ down: Set<String>, _ uncertain: Set<String>, _ gaps: CheckGaps
    ) -> [Change] {
        // Findings can share an ID, such as those for two stopped daemons on one node.
        let current = Dictionary(grouping: findings, by: \.id)
        let raised = current.sorted { $0.key < $1.key }.compactMap { id, all -> Change? in
            let roots = all.filter { $0.cause == nil }
            // Errors come first, so they determine the severity.
            guard var finding = roots.first else { return nil }
            finding.why = roots.map(\.why).joined(separator: "; ")
            var data = Self.data(of: finding)
            data["count"] = roots.count > 1 ? "\(roots.count)" : nil
            guard ["severity", "count"].contains(where: { problems[id]?[$0] != data[$0] }) else {
                return nil
            }
            return Change(
                key: "\(finding.severity) \(roots.count) \(id)",
                event: StoredEvent(Self.problem, gluster: nil, data))
        }
        let checked: [String: [String: String]] = problems.filter { _, data in
            !gaps.mayHide(data["code"] ?? "", ofVolume: data["volume.name"])
        }
        let resolved = checked.sorted { $0.key < $1.key }.filter { id, data in
            current[id] == nil && !uncertain.contains(data["volume.name"] ?? "")
                && !down.contains(data["peer.name"] ?? "")
        }.map { id, data in
            let kept = data.filter { !["message", "command", "count"].contains($0.key) }
            return Change(key: "no \(id)", event: StoredEvent(Self.resolved, gluster: nil, kept))
        }
        return raised + resolved
    }

    private static func data(of finding: FindingInfo) -> [String: String] {
        let data = [
            "finding.id": finding.id, "code": finding.code, "severity": finding.severity,
            "message": String(finding.why.prefix(Limits.eventTextMax)),
            "command": finding.command.count <= Limits.eventTextMax ? finding.command : nil,
            "volume.name": finding.volume, "peer.name": finding.node,
            "brick": finding.kind == "brick" ? finding.name : nil,
        ]
        return data.compactMapValues(\.self)
    }

    private func volumeChanges(_ current: [VolumeHealthInfo]) -> [Change] {
        let ids = Set(current.map(\.id))
        let deleted = volumes.filter { !ids.contains($0.key) }.map {
            VolumeHealthInfo(id: $0.key, name: $0.value["volume.name"] ?? "", state: "deleted")
        }
        return (current + deleted).compactMap { volume in
            let announced = volumes[volume.id]?["condition"]
            guard volume.condition != nil || announced != nil else { return nil }
            let (previous, condition) = (
                announced ?? Self.healthy, volume.condition ?? volume.state
            )
            guard condition != previous else { return nil }
            var data = [
                "volume.name": volume.name, "volume.id": volume.id, "condition": condition,
                "previous": previous,
            ]
            data["tolerated-failures"] = volume.toleratedFailures.map { "\($0)" }
            return Change(
                key: "\(condition) \(volume.id)",
                event: StoredEvent(Self.volumeChanged, gluster: nil, data))
        }
    }
}

extension EventLog {
    var announcedHealth: AnnouncedHealth { AnnouncedHealth(events(after: Place()).events) }
}
