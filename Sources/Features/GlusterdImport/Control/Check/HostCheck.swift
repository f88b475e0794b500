import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Warns about settings and scripts that stop working when gd2 replaces glusterd. Volumes are
/// checked separately.
struct HostCheck {
    let cluster: ClusterCheck
    let volumes: [ClusterCheck.Found]

    /// Returns nothing once gd2 has all volumes and has replaced glusterd on every node.
    func findings() async throws(GD2Error) -> [FindingInfo] {
        let records = cluster.nodes.records
        let hasVolumesLeft = volumes.contains { !$0.info.imported }
        let waiting = records.keys.sorted().compactMap { cluster.peer($0) }.filter {
            hasVolumesLeft || $0.isUnderGlusterd || records[$0.name]?.isRunning == true
        }
        guard !waiting.isEmpty else { return [] }
        let answers = await cluster.core.query(HostIssue.query, true, on: Set(waiting.map(\.id)))
        var settings = ClusterSettings(cluster)
        try await settings.bring(for: nil)
        var findings = clusterOptions(settings) + ganesha + serverQuorum
        for node in waiting {
            switch answers[node.id] ?? .failure(GD2Error(.unavailable, "no response")) {
            case .success(let issues):
                findings += issues.compactMap { finding(for: $0, on: node.name, settings) }
            case .failure(let error):
                findings.append(
                    .node(
                        .hostUnchecked, node.name,
                        "cannot check for scripts and settings that depend on glusterd: "
                            + "\(error.message)",
                        next: "check gd2-brickd on that node", "systemctl status gd2-brickd",
                        isError: false))
            }
        }
        return findings
    }

    private var ganesha: [FindingInfo] {
        let values = cluster.nodes.records.values.compactMap { $0.options["nfs-ganesha"] }
        guard values.contains(where: { $0 != "disable" }) else { return [] }
        return [
            Self.warning(
                .ganesha, "gd2 will not manage your existing NFS-Ganesha exports or HA cluster",
                next: "check the HA cluster, and plan to manage Pacemaker "
                    + "and the export files manually after the import",
                "pcs status")
        ]
    }

    private func clusterOptions(_ settings: ClusterSettings) -> [FindingInfo] {
        settings.refusedOptions.sorted { $0.key < $1.key }.map { key, why in
            Self.warning(
                .clusterOptionLeft, "cluster option \(key) will not be imported: \(why)",
                next: "check the cluster options after the import", "glustercli volume get all all")
        }
    }

    private var serverQuorum: [FindingInfo] {
        let names = volumes.filter(\.hasServerQuorum).map(\.info.name)
        guard !names.isEmpty else { return [] }
        return [
            Self.warning(
                .serverQuorum,
                "cluster.server-quorum-type is set on \(Self.list(names)), but by default gd2 does "
                    + "not stop bricks on a node that has lost quorum",
                next: "to stop bricks on quorum loss, run this command after the import",
                "glustercli volume set all cluster.server-quorum-action stop-bricks")
        ]
    }

    private func finding(for issue: HostIssue, on node: String, _ settings: ClusterSettings)
        -> FindingInfo?
    {
        func warning(_ code: ImportCode, _ why: String, _ next: String, _ command: String? = nil)
            -> FindingInfo
        {
            .node(code, node, why, next: next, command ?? "cat \(issue.path)", isError: false)
        }
        let (path, detail, value) = (issue.path, issue.detail, issue.value)
        switch issue.kind {
        case .setting:
            let next = HostIssue.replacement(of: detail).map {
                "set \($0.setting) in /etc/gd2/\($0.program).toml"
            }
            return warning(
                .settingLeft, "gd2 ignores the line \"option \(detail) \(value)\" in \(path)",
                next ?? "gd2 has no equivalent option; check whether you still need the setting")
        case .mountBroker:
            let user = detail.drop { $0 != "." }.dropFirst()
            return warning(
                .mountBroker,
                "incoming geo-replication sessions that log in as user \(user) will stop working "
                    + "after the import (volumes: \(value))",
                "after the import, add this user to the mountbroker again for each volume",
                "gluster-mountbroker add \(value.prefix { $0 != "," }) \(user)")
        case .environment:
            return warning(
                .settingLeft, "gd2 ignores \(detail) in \(path)",
                "if you need this setting, add its equivalent to a configuration file in /etc/gd2")
        case .unit:
            return warning(
                .unitLeft, "the settings in \(path) do not apply to gd2's services or bricks",
                "copy any settings that you need, such as dependencies on mounts, "
                    + "to the gd2-brickd unit",
                "systemctl edit gd2-brickd")
        case .hook:
            return warning(
                .hookLeft, "\(path) will not run, because gd2 has no \(detail) hooks",
                "check what the script does, and run it manually when needed")
        case .reference:
            return warning(
                .scriptBreaks, "\(path) depends on \(detail), which gd2 does not provide",
                "update the file: use the gluster command for volume information, and journalctl "
                    + "or glustercli events for logs")
        case .filter:
            return warning(
                .filterLeft,
                "gd2 does not run the volfile filter \(path), so its changes will not be applied",
                "check what the filter changes, and set equivalent volume options before the "
                    + "import"
            )
        case .group:
            guard let why = settings.refusal(ofGroup: detail, on: node) else { return nil }
            return warning(
                .groupLeft, "option group \(detail) will not be imported: \(why)",
                "check the file, then create the group in gd2 under an unused name",
                "glustercli volume group create \(detail)-imported --file \(path)")
        case .encryption:
            return warning(
                .settingLeft,
                "\(path) makes glusterd require TLS, but by default gd2 also accepts "
                    + "unencrypted connections on port 24007",
                "set require-encryption = true in /etc/gd2/gd2-pmap.toml; for details, see",
                "man gd2-pmap"
            )
        case .nfsServer:
            let names = volumes.filter(\.isExportedByNFS).map(\.info.name)
            guard !names.isEmpty else { return nil }
            return warning(
                .nfsServer,
                "gd2 does not run Gluster NFS (gNFS), "
                    + "so NFS mounts of \(Self.list(names)) will fail",
                "check which clients use NFS, and move them to NFS-Ganesha before the import",
                "showmount -a \(node)")
        case .unreadable:
            return warning(
                .hostUnchecked, "cannot check \(path): \(detail)",
                "check manually whether any scripts or settings at this path depend on glusterd",
                "ls -ld \(path)")
        }
    }

    private static func warning(_ code: ImportCode, _ why: String, next: String, _ command: String)
        -> FindingInfo
    {
        FindingInfo(
            code: code.rawValue, severity: "warning", kind: "cluster", name: nil, why: why,
            next: next, command: command)
    }

    private static func list(_ volumes: [String]) -> String {
        let rest = volumes.count > 5 ? " and \(volumes.count - 5) more" : ""
        return volumes.prefix(5).joined(separator: ", ") + rest
    }
}
