import Feature
import FeatureAPI
import FeatureModel
import Formats
import GD2Error
import GlusterModel
import RESTAPI

/// The preconditions of each step.
extension TakeOver {
    /// Warnings that block an import while clients are connected.
    private static let codes = Set([ImportCode.nodeMissing, .bricksShareProcesses].map(\.rawValue))
    /// glusterd sends all volumes to a peer in one record, and gd2-pmap accepts at most 1 MiB.
    private static let (volumesMax, bricksMax) = (100, 1_000)

    /// Every volume must be importable, because any volume left behind would be unmanaged.
    func checkStart() async throws(GD2Error) {
        // Once gd2 has the volumes, a node that is down can follow later.
        let later = nodes.filter { $0.isImporting && !chosen.contains($0) }.map(\.name)
        let inTheWay =
            cluster.nodes.findings.filter { finding in
                (finding.severity == "error" || Self.codes.contains(finding.code))
                    && !(finding.code == ImportCode.nodeUnreachable.rawValue
                        && later.contains(finding.name ?? ""))
            } + volumes.flatMap(\.findings).filter { $0.severity == "error" }
        if let first = inTheWay.first {
            let object = first.name.map { "\(first.kind) \($0): " } ?? ""
            let more =
                inTheWay.count > 1 ? " for \((inTheWay.count - 1).counted("more problem"))" : ""
            throw refusal(
                "\(object)\(first.why); \(first.next) (\(first.command)); "
                    + "see glustercli import check\(more)"
            )
        }
        let own = try await core.volumes()
        let new = Set(nodes.filter { !$0.isImporting }.map(\.id))
        if let used = own.first(where: {
            $0.head.state == .started && $0.topology.bricks.contains { new.contains($0.peer) }
        }) {
            throw refusal(
                "cannot import from glusterd without downtime, because gd2 already serves "
                    + "volume \(used.name) on these nodes; use glustercli import volumes instead"
            )
        }
        if isMixed, let name = changed(own.filter { $0.head.credentials != nil }) {
            throw refusal(
                "volume \(name) was changed in glusterd after the import began; run glustercli "
                    + "import rollback --all, then start the import again"
            )
        }
        guard
            remaining.isEmpty
                || volumes.count <= Self.volumesMax
                    && volumes.map(\.info.bricks).reduce(0, +) <= Self.bricksMax
        else {
            throw refusal(
                "a cluster with more than \(Self.volumesMax) volumes or \(Self.bricksMax) bricks "
                    + "cannot move to gd2 one node at a time; to switch all nodes at once, "
                    + "run glustercli import start --all"
            )
        }
        try await checkQuorum()
    }

    func checkBack() async throws(GD2Error) {
        guard nodes.contains(where: { $0.isImporting }) else {
            throw refusal("no import is in progress")
        }
        // Volumes can change in gd2 only after all nodes have been converted.
        if !isMixed,
            let name = try await changed(core.volumes())
                ?? volumes.first(where: { !$0.info.imported })?.info.name
        {
            throw refusal(
                "volume \(name) has changed since the import and no longer matches glusterd's "
                    + "configuration; undo the change in gd2 before you roll back"
            )
        }
        try await checkQuorum()
    }

    func checkFinish() throws(GD2Error) {
        let records = cluster.nodes.records
        let left = nodes.filter { $0.isUnderGlusterd || records[$0.name]?.isRunning == true }
        guard left.isEmpty else {
            throw refusal(
                "glusterd still manages some nodes (\(VolumeCheck.list(left.map(\.name)))); "
                    + "run glustercli import start on each of them"
            )
        }
        if nodes.allSatisfy({ !$0.isImporting }),
            let left = volumes.first(where: { !$0.info.imported })
        {
            throw refusal(
                "volume \(left.info.name) has not been imported; see glustercli import check")
        }
    }

    /// Returns the first gd2 volume that differs from glusterd's files or is missing from them.
    private func changed(_ own: [Volume]) -> String? {
        let same = Set(volumes.filter { $0.info.imported && !$0.isChanged }.map(\.info.name))
        return own.map { "\($0.name)" }.first { !same.contains($0) }
    }

    /// The remaining glusterds lose contact with the chosen nodes for a few seconds (GlusterFS
    /// glusterd-server-quorum.c, `glusterd_get_quorum_cluster_counts`).
    private func checkQuorum() async throws(GD2Error) {
        guard let guarded = volumes.first(where: \.hasServerQuorum) else { return }
        let records = cluster.nodes.records
        let away = chosen.compactMap { records[$0.name]?.id.flatMap { PeerID($0) } }
        let connections = await pool.connections(of: remaining)
        for name in remaining.map(\.name) {
            guard let connected = connections[name] else {
                throw refusal(
                    "cannot check the server quorum of glusterd on \(name); make sure that "
                        + "\"gluster pool list\" works on \(name), or pass --all to switch all "
                        + "nodes at once")
            }
            let ratio = records[name]?.options["cluster.server-quorum-ratio"].flatMap {
                Double($0.prefix { $0 != "%" })
            }
            let needed =
                ratio.map { Int((Double(nodes.count) * min(100, $0) / 100).rounded(.up)) } ?? nodes
                .count / 2 + 1
            guard connected.count >= needed, connected.subtracting(away).count < needed else {
                continue
            }
            throw refusal(
                "glusterd on \(name) would lose server quorum during the switch between "
                    + "glusterd and gd2, and would stop the bricks of volume \(guarded.info.name); "
                    + "wait until all nodes are up, or pass --all to switch all nodes at once"
            )
        }
    }

    private func refusal(_ why: String) -> GD2Error {
        GD2Error(.conflict, "nothing was changed: \(why)")
    }
}
