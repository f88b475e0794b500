import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel

/// What the nodes of a gateway report.
struct GatewayState {
    let gateway: ExportGateway
    /// One for each member.
    let reports: [PeerID: GatewayReport]

    static func all(_ gateways: [ExportGateway], _ core: any VolumeCore) async -> [GatewayState] {
        let answers = await core.query(
            GatewayCalls.reports, true, on: Set(gateways.flatMap(\.peers)))
        return gateways.map { gateway in
            let reports = answers.filter { gateway.peers.contains($0.key) }.mapValues { answer in
                switch answer {
                case .failure(let error): GatewayReport(.unknown, problem: error.message)
                case .success(let reports):
                    reports["\(gateway.name)"]
                        ?? GatewayReport(
                            .stopped, problem: "the gateway is not configured on this node")
                }
            }
            return GatewayState(gateway: gateway, reports: reports)
        }
    }

    /// A report may be a few seconds old, so the latest takeover wins.
    var active: PeerID? {
        reports.filter { $0.value.state == .active }.max { $0.value.term < $1.value.term }?.key
    }

    var hasStandby: Bool { reports.values.contains { $0.state == .standby } }

    /// Whether `peer` is a standby that serves every export that works on the active node. A node
    /// with one failed server is still a standby, for when no better node is left.
    func canTakeOver(_ peer: PeerID) -> Bool {
        guard let report = reports[peer], report.state == .standby else { return false }
        let failing = active.flatMap { reports[$0]?.failedExports } ?? [:]
        return report.failedExports.keys.allSatisfy { failing[$0] != nil }
    }

    func nodes(_ core: any VolumeCore) -> [GatewayNodeInfo] {
        gateway.members.map { member in
            let report = reports[member.peer] ?? GatewayReport(.unknown)
            var info = GatewayNodeInfo(name: core.peerName(member.peer), state: report.state)
            info.problem = report.problems
            if report.revision > gateway.revision, info.problem == nil {
                info.problem =
                    "the node's gateway configuration is newer than the one in the store (etcd)"
            }
            return info
        }
    }

    func summary(_ core: any VolumeCore) -> String {
        guard !gateway.members.isEmpty else {
            return "its nodes were removed from the cluster; "
                + "run glustercli gateway set \(gateway.name) --nodes NODES"
        }
        return nodes(core).map(\.summary).joined(separator: "; ")
    }

    func info(_ records: ExportRecords, _ volumes: ExportedVolumes, _ core: any VolumeCore)
        -> GatewayInfo
    {
        var info = GatewayInfo(
            name: "\(gateway.name)", address: "\(gateway.address)", nodes: nodes(core),
            exports: records.exports(of: gateway).map(\.name.description))
        let paused = records.exports(of: gateway).filter(volumes.isPaused)
        info.paused = paused.isEmpty ? nil : paused.map(\.name.description)
        info.active = active.map(core.peerName)
        return info
    }
}

extension GatewayReport {
    /// Lists the first export for each cause, so that one server's failure does not hide another's.
    fileprivate var problems: String? {
        var texts: [String] = problem.map { [$0] } ?? []
        for (name, cause) in failedExports.sorted(by: { $0.key < $1.key })
        where texts.count < ExportLimits.problemsListed {
            if !texts.contains(where: { $0.hasSuffix(cause) }) {
                texts.append("export \(name): \(cause)")
            }
        }
        if failedExports.count > 1 {
            texts.append("\(failedExports.count) exports have failed (see glustercli doctor)")
        }
        return texts.isEmpty ? nil : texts.joined(separator: "; ")
    }
}

extension GatewayNodeInfo {
    var summary: String { "\(name) is \(state.rawValue)" + (problem.map { " (\($0))" } ?? "") }
}
