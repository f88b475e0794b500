import GlusterModel
import RESTAPI

/// Links each finding that merely follows from another one to its cause.
struct Causes {
    /// The codes that make a node the cause of other findings, in order of precedence.
    private static let nodeCauses = ["PEER_IN_MAINTENANCE", "PEER_SILENT", "PROGRAM_SILENT"]
    /// The findings that can result from a node being down.
    private static let ofNode: Set = [
        "PEER_SILENT", "PROGRAM_SILENT", "NODE_UNREPORTED", "VOTER_SILENT", "LEFT_TO_CLEAN",
        "PEER_FENCED", "REPAIR_PENDING",
    ]
    /// The findings that can result from one of a volume's bricks being down.
    private static let ofBrick: Set = [
        "VOLUME_UNWRITABLE", "HEALS_PENDING", "SCRUB_UNKNOWN", "SNAPSHOT_MISSED",
        "GEO_REPLICATION_FAULTY", "GEO_REPLICATION_BEHIND",
    ]
    /// The findings that name a node if a query to that node failed.
    private static let ofQuery: Set = ["NOT_CHECKED", "GATEWAY_DEGRADED"]

    /// Finding IDs by node name, by brick name and by volume name.
    private var nodes: [String: FindingInfo] = [:]
    private var bricks: [String: String] = [:]
    private var volumes: [String: String] = [:]
    private var fullVolumes: [String: String] = [:]
    /// The nodes that are unreachable, or whose gd2-brickd did not respond.
    private var unresponsive: Set<String> = []

    /// `failed` has the ID of the finding that explains why a brick is offline, if there is one.
    init(
        _ findings: [FindingInfo], _ surveyed: [SurveyedVolume], failed: [BrickID: String],
        withoutBrickd: Set<String> = []
    ) {
        unresponsive = withoutBrickd
        for code in Self.nodeCauses.reversed() {
            for finding in findings where finding.code == code {
                nodes[finding.name ?? ""] = finding
                if code == "PEER_SILENT" { unresponsive.insert(finding.name ?? "") }
            }
        }
        for finding in findings where ["BRICK_FULL", "INODES_FULL"].contains(finding.code) {
            if finding.severity == "error" { fullVolumes[finding.name ?? ""] = finding.id }
        }
        for volume in surveyed {
            for found in volume.bricks where found.state != .online {
                let node = nodes[found.node]
                if !found.hasAnswered { unresponsive.insert(found.node) }
                // An unresponsive daemon does not explain a brick that is known to be offline.
                let isNodeCause = !found.hasAnswered || node?.code == "PEER_IN_MAINTENANCE"
                let cause = (isNodeCause ? node?.id : nil) ?? failed[found.brick.id]
                bricks[found.name] = cause
                let own = found.hasAnswered ? "BRICK_OFFLINE brick \(found.name)" : nil
                let name = "\(volume.volume.name)"
                volumes[name] = volumes[name] ?? cause ?? own
            }
        }
    }

    func link(_ findings: [FindingInfo]) -> [FindingInfo] {
        let ids = Set(findings.map(\.id))
        return findings.map { finding in
            var finding = finding
            finding.cause = cause(of: finding).flatMap {
                $0 != finding.id && ids.contains($0) ? $0 : nil
            }
            return finding
        }
    }

    private func cause(of finding: FindingInfo) -> String? {
        let name = finding.name ?? ""
        let node = nodes[finding.node ?? name]
        if Self.ofNode.contains(finding.code) {
            return node?.code == "PROGRAM_SILENT" ? nil : node?.id
        }
        if Self.ofQuery.contains(finding.code) {
            return unresponsive.contains(finding.node ?? "") ? node?.id : nil
        }
        if finding.code == "BRICK_UNKNOWN" { return node?.id }
        if finding.code == "BRICK_OFFLINE" { return bricks[name] }
        // A hung self-heal daemon does not confirm its options either.
        if finding.code == "OPTIONS_NOT_APPLIED", finding.severity == "warning" {
            return fullVolumes[name] == nil ? "HEAL_STALLED volume \(name)" : nil
        }
        let full = finding.code == "HEALS_PENDING" || finding.code == "HEAL_STALLED"
        return (Self.ofBrick.contains(finding.code) ? volumes[name] : nil)
            ?? (full ? fullVolumes[name] : nil)
    }
}

extension HealthFacts {
    /// The names of the nodes whose gd2-brickd is not responding.
    var nodesWithoutBrickd: Set<String> {
        let brickd = "gd2-brickd"
        var names: Set<String> = []
        for node in nodes where node.name != localNode {
            if node.report?.silentPrograms.contains(brickd) == true { names.insert(node.name) }
        }
        if programs.contains(where: { $0.name == brickd && !$0.answers }) {
            names.insert(localNode)
        }
        return names
    }
}
