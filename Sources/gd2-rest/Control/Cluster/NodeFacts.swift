import GlusterModel
import Networks
import RESTAPI
import StoreAPI
import StoreMirror
import StoreSchema

/// Builds the facts for each node from the probes, the node's own report and the store.
struct NodeFacts {
    let summary: ClusterSummary
    /// Nil if the request to gd2-store timed out.
    let polled: [PeerID: PolledNode]?

    var all: [HealthFacts.Node] {
        let left = ClusterCleanups(summary.view)
        let fences = Fences(summary.view)
        let schema = SchemaSummary(
            view: summary.view, state: summary.state, build: summary.build
        ).info
        let programs = Dictionary(
            (schema?.nodes ?? []).map { ($0.id, $0.programs) }, uniquingKeysWith: { one, _ in one })
        let serving = Set(
            summary.state.volumes.values.flatMap { $0.topology.allBricks.map(\.peer) })
        return summary.state.peers.values.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
            .map { peer in
                var node = node(peer)
                node.left = left.of(peer.id).map { .init(volume: $0.volume, bricks: $0.bricks) }
                node.fences = fences.of(peer.id).map {
                    .init(volume: $0.volume, by: $0.by, since: $0.since)
                }
                node.isInMaintenance = peer.isInMaintenance && serving.contains(peer.id)
                node.missingNetworks = missingNetworks(
                    of: peer, hasBricks: serving.contains(peer.id))
                node.programs = (programs["\(peer.id)"] ?? []).map { program in
                    program.fact(in: schema?.version ?? 0)
                }
                return node
            }
    }

    /// A node without bricks needs only the back network, because clients connect only to bricks.
    private func missingNetworks(of peer: Peer, hasBricks: Bool) -> [String] {
        let map = summary.state.networks
        return map.networks.filter { network in
            (hasBricks || network.name == Network.back)
                && map.anyAddress(of: peer, in: network) == nil
        }.map(\.name)
    }

    private func node(_ peer: Peer) -> HealthFacts.Node {
        var node = HealthFacts.Node(name: peer.name)
        let reported = polled?[peer.id]
        node.report = reported?.report.map(HealthFacts.Report.init)
        node.unreported = reported?.message ?? "the request to gd2-store timed out"
        guard peer.id != summary.identity.peer, let probe = summary.probed?[peer.id] else {
            return node
        }
        if probe.seenAgo != nil, probe.isReachable {
            node.clockSkewMs = Int64(probe.clockSkew / .milliseconds(1))
        }
        // A large cluster probes only some nodes, so a report also shows that a node is reachable.
        if !probe.isReachable, node.report == nil {
            node.outage = .init(
                seconds: probe.seenAgo?.components.seconds, why: probe.message)
        }
        return node
    }
}

extension SchemaInfo.Program {
    func fact(in schema: Int) -> HealthFacts.Program {
        HealthFacts.Program(
            name: name, version: version,
            refusal: refused
                ? "the store (etcd) uses schema \(schema), but this version of gd2 supports only "
                    + "\(BuildReport.schemas(lowest, newest))"
                : nil)
    }
}

extension HealthFacts.Report {
    init(_ report: NodeReport) {
        self.init(
            isOpenToJoin: report.isOpenToJoin,
            certificates: report.certificates.map { .init(use: $0.use, expires: $0.expires) },
            snapshotTaken: report.snapshotTaken,
            database: report.member.map {
                .init(bytes: $0.databaseBytes, quotaBytes: $0.quotaBytes)
            })
        silentPrograms = report.silentPrograms
        freeBytes = report.freeBytes
        runningSeconds = report.runningSeconds
    }
}
