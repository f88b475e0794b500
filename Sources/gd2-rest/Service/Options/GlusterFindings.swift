import GlusterModel
import RESTAPI
import StoreMirror

/// The doctor's findings about the installed GlusterFS and its running processes.
struct GlusterFindings: Sendable {
    let opVersions: OpVersions
    let volfiles: VolfileProblems
    let tables: InstalledOptionTable

    func all() async -> [FindingInfo] {
        let state = opVersions.volumes.cluster.current
        async let installed = opVersions.installed(state, within: opVersions.nodes.local.waits.read)
        return await volfiles.findings() + Self.unsupported(installed)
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
                why: "GlusterFS \(opVersion / 10_000) is not supported, and is treated as version "
                    + "\(assumed.major)", next: "install GlusterFS \(supported), or upgrade gd2",
                command: "glustercli cluster op-version")
        }
    }

    private func unread(on node: String?) -> [FindingInfo] {
        let names = tables.unreadXlators
        guard let first = names.first else { return [] }
        let others = names.count == 1 ? "" : " and \(names.count - 1) more"
        return [
            FindingInfo(
                code: "XLATORS_UNREADABLE", severity: "warning", kind: "node", name: node,
                why: "cannot read the options of xlator \(first)\(others), so values are checked "
                    + "against built-in limits", next: "check the GlusterFS packages",
                command: "gd2-rest xlator-tables")
        ]
    }
}
