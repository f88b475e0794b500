import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// Derives the findings about nodes from their responses.
struct NodeCheck: Sendable {
    /// Keyed by gd2's node name.
    let answers: [String: (peer: PeerID, records: Result<LegacyNode, GD2Error>)]

    /// Nodes where gd2 has replaced glusterd.
    var converted: Set<PeerID> = []

    /// The glusterd IDs of the nodes in the current import.
    var marked: [String] = []

    /// Nodes that have a glusterd configuration.
    var records: [String: LegacyNode] {
        answers.compactMapValues { answer in
            guard case .success(let records) = answer.records, records.id != nil else { return nil }
            return records
        }
    }

    /// Maps glusterd IDs to gd2 IDs.
    var peers: [String: PeerID] {
        Dictionary(
            records.compactMap { name, records in
                answers[name].flatMap { answer in records.id.map { ($0, answer.peer) } }
            }
        ) { first, _ in first }
    }

    var nodes: [ImportNode] {
        answers.sorted { $0.key < $1.key }.map { name, answer in
            var node = ImportNode(peerID: "\(answer.peer)", node: name)
            if case .success(let records) = answer.records {
                node.glusterdID = records.id
                node.opVersion = records.opVersion
                node.running = records.isRunning
            }
            node.converted = converted.contains(answer.peer)
            return node
        }
    }

    var findings: [FindingInfo] {
        unreachable + doubled + absent + stopped + rejected + clusterWide
    }

    private var unreachable: [FindingInfo] {
        answers.sorted { $0.key < $1.key }.compactMap { name, answer in
            guard case .failure(let error) = answer.records else { return nil }
            return .node(
                .nodeUnreachable, name, "cannot read glusterd's files: \(error.message)",
                next: "start gd2-brickd on that node", "systemctl start gd2-brickd")
        }
    }

    private var doubled: [FindingInfo] {
        Dictionary(grouping: records.keys.sorted()) { records[$0]?.id }.values
            .filter { $0.count > 1 }.sorted { $0[0] < $1[0] }.map { names in
                .node(
                    .idTwice, names[1],
                    "the node has the same UUID in glusterd.info as \(names[0])",
                    next: "to see which node glusterd associates with this UUID, run this "
                        + "command on any other node",
                    "gluster pool list")
            }
    }

    /// Findings for glusterd peers that are not gd2 nodes. Unreachable gd2 nodes are not included.
    private var absent: [FindingInfo] {
        let known = Set(records.values.compactMap(\.id)).union(marked)
        let names = Set(answers.keys)
        var missing: [String: String] = [:]
        for peer in records.values.flatMap(\.peers) where !known.contains(peer.id) {
            if names.isDisjoint(with: peer.names) { missing[peer.id] = peer.names.first ?? peer.id }
        }
        return missing.values.sorted().map { name in
            .node(
                .nodeMissing, name,
                "the node is a glusterd peer, but has not joined the gd2 cluster",
                next: "install gd2 on \(name) and add the node to the cluster; "
                    + "to get a join token, run this command on an existing gd2 node",
                "glustercli peer token create", isError: false)
        }
    }

    /// If glusterd is not running on any node, it was stopped on purpose for the import.
    private var stopped: [FindingInfo] {
        guard records.values.contains(where: \.isRunning) else { return [] }
        return records.filter { name, records in
            !records.isRunning && answers[name].map { converted.contains($0.peer) } != true
        }.keys.sorted().map { name in
            .node(
                .glusterdStopped, name,
                "glusterd is stopped on \(name) but running on other nodes, "
                    + "so the glusterd configuration on \(name) may be out of date",
                next: "start glusterd on \(name)", "systemctl start glusterd", isError: false)
        }
    }

    /// glusterd-sm.h: `GD_FRIEND_STATE_BEFRIENDED` is 3.
    private var rejected: [FindingInfo] {
        records.sorted { $0.key < $1.key }.flatMap { name, records in
            records.peers.filter { $0.state != 3 }.map { peer in
                let state =
                    peer.state == 6
                    ? "has rejected this node as a peer" : "has not accepted this node as a peer"
                return .node(
                    .peerRejected, peer.names.first ?? peer.id,
                    "glusterd on \(name) \(state)",
                    next: "check the peer states", "gluster peer status",
                    isError: false)
            }
        }
    }

    private var clusterWide: [FindingInfo] {
        let options = records.values.map(\.options)
        guard options.contains(where: { ["on", "enable"].contains($0["cluster.brick-multiplex"]) })
        else { return [] }
        return [
            FindingInfo(
                code: ImportCode.bricksShareProcesses.rawValue, severity: "warning",
                kind: "cluster",
                name: nil,
                why:
                    "cluster.brick-multiplex is on, but gd2 cannot take over multiplexed brick "
                    + "processes; the option will be off after the import",
                next: "check that each node has enough memory for one process per brick",
                command: "gluster volume status all mem")
        ]
    }
}

extension FindingInfo {
    static func node(
        _ code: ImportCode, _ name: String, _ why: String, next: String, _ command: String,
        isError: Bool = true
    ) -> FindingInfo {
        FindingInfo(
            code: code.rawValue, severity: isError ? "error" : "warning", kind: "node", name: name,
            why: why, next: next, command: command)
    }

    static func volume(
        _ code: ImportCode, _ name: String, _ why: String, next: String, _ command: String,
        isError: Bool = true
    ) -> FindingInfo {
        FindingInfo(
            code: code.rawValue, severity: isError ? "error" : "warning", kind: "volume",
            name: name,
            why: why, next: next, command: command)
    }
}
