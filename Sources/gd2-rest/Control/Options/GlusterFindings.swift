import Feature
import GlusterModel
import RESTAPI
import StoreMirror

/// The doctor's findings about the installed GlusterFS and its running processes.
struct GlusterFindings: Sendable {
    let opVersions: OpVersions
    let volfiles: VolfileProblems
    let tables: InstalledOptionTable

    func all() async -> [FindingInfo] {
        let state = opVersions.cluster.reader.current
        async let installed = opVersions.installed(state, within: opVersions.nodes.local.waits.read)
        async let faulty = faultyVersions(state)
        return await volfiles.findings() + Self.unsupported(installed) + faulty
            + unread(on: state.selfPeer?.name)
    }

    static func unsupported(_ nodes: [OpVersionInfo.Holder]) -> [FindingInfo] {
        let supported = GlusterRelease.supported.map { "\($0.major)" }.joined(separator: " or ")
        return nodes.sorted { $0.name < $1.name }.compactMap { node in
            guard let opVersion = node.opVersion else { return nil }
            let assumed = GlusterRelease.closest(to: opVersion)
            guard assumed.opVersion != opVersion else { return nil }
            return FindingInfo(
                code: "GLUSTER_UNSUPPORTED", severity: "warning", kind: "node", name: node.name,
                why: "GlusterFS \(opVersion / 10_000) is not supported; "
                    + "gd2 treats it as GlusterFS \(assumed.major)",
                next: "install GlusterFS \(supported), or upgrade gd2; "
                    + "to see the op-version of each node, run",
                command: "glustercli cluster op-version")
        }
    }

    /// Unreachable nodes are reported in a separate finding.
    private func faultyVersions(_ state: ClusterState) async -> [FindingInfo] {
        let nodes = opVersions.nodes
        let versions = await nodes.query(
            OpVersionCalls.version, true, on: opVersions.servers(state),
            within: nodes.local.waits.read)
        return versions.sorted { $0.key < $1.key }.compactMap { peer, answer in
            guard case .success(let version) = answer, GlusterRelease.losesFilesInMigration(version)
            else { return nil }
            return FindingInfo(
                code: "GLUSTER_UNSUPPORTED", severity: "error", kind: "node",
                name: nodes.name(of: peer),
                why: "GlusterFS \(version) has a bug that can delete files during a rebalance",
                next: "upgrade to GlusterFS 11.1 or later; to see the op-version of each node, run",
                command: "glustercli cluster op-version"
            )
        }
    }

    private func unread(on node: String?) -> [FindingInfo] {
        let names = tables.unreadXlators
        guard let first = names.first else { return [] }
        let others = names.count == 1 ? "" : " and \(names.count - 1) more"
        return [
            FindingInfo(
                code: "XLATORS_UNREADABLE", severity: "warning", kind: "node", name: node,
                why: "cannot read the option definitions from GlusterFS xlator \(first)\(others); "
                    + "gd2 validates option values with its built-in limits instead",
                next: "make sure that the GlusterFS packages are installed correctly; "
                    + "to check whether gd2 can read the xlators, run",
                command: "gd2-rest xlator-tables")
        ]
    }
}
