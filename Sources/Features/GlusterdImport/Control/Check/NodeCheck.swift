import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

/// What the nodes' answers tell of the nodes themselves.
struct NodeCheck: Sendable {
    /// By name, as gd2 calls the nodes.
    let answers: [String: (peer: PeerID, records: Result<LegacyNode, GD2Error>)]

    /// Nodes where gd2 has taken glusterd's place.
    var converted: Set<PeerID> = []

    /// glusterd's ids of the nodes of an import that has begun.
    var marked: [String] = []

    /// Nodes that have files of glusterd.
    var records: [String: LegacyNode] {
        answers.compactMapValues { answer in
            guard case .success(let records) = answer.records, records.id != nil else { return nil }
            return records
        }
    }

    /// gd2's ids by glusterd's.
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

    var findings: [FindingInfo] { silent + doubled + absent + stopped + rejected + clusterWide }

    private var silent: [FindingInfo] {
        answers.sorted { $0.key < $1.key }.compactMap { name, answer in
            guard case .failure(let error) = answer.records else { return nil }
            return .node(
                .nodeSilent, name, "its files of glusterd are unknown: \(error.message)",
                next: "start gd2-brickd there", "systemctl start gd2-brickd")
        }
    }

    private var doubled: [FindingInfo] {
        Dictionary(grouping: records.keys.sorted()) { records[$0]?.id }.values
            .filter { $0.count > 1 }.sorted { $0[0] < $1[0] }.map { names in
                .node(
                    .idTwice, names[1], "its id in glusterd.info is also that of \(names[0])",
                    next: "find out which of them the others know", "gluster pool list")
            }
    }

    /// Peers of glusterd that gd2 does not have as nodes. Silent ones are not among them.
    private var absent: [FindingInfo] {
        let known = Set(records.values.compactMap(\.id)).union(marked)
        let names = Set(answers.keys)
        var missing: [String: String] = [:]
        for peer in records.values.flatMap(\.peers) where !known.contains(peer.id) {
            if names.isDisjoint(with: peer.names) { missing[peer.id] = peer.names.first ?? peer.id }
        }
        return missing.values.sorted().map { name in
            .node(
                .nodeMissing, name, "glusterd has it as a peer, and gd2 has no such node",
                next: "install gd2 on \(name), create a token on this node, then run the printed "
                    + "command on \(name)",
                "glustercli peer token create", isError: false)
        }
    }

    /// Where none runs, they were stopped for the import.
    private var stopped: [FindingInfo] {
        guard records.values.contains(where: \.isRunning) else { return [] }
        return records.filter { name, records in
            !records.isRunning && answers[name].map { converted.contains($0.peer) } != true
        }.keys.sorted().map { name in
            .node(
                .glusterdStopped, name,
                "glusterd does not run there, but elsewhere, so its files may be out of date",
                next: "start it", "systemctl start glusterd", isError: false)
        }
    }

    /// glusterd-sm.h: `GD_FRIEND_STATE_BEFRIENDED` is 3.
    private var rejected: [FindingInfo] {
        records.sorted { $0.key < $1.key }.flatMap { name, records in
            records.peers.filter { $0.state != 3 }.map { peer in
                let state = peer.state == 6 ? "rejects it" : "has not accepted it as a peer"
                return .node(
                    .peerRejected, peer.names.first ?? peer.id,
                    "the glusterd of \(name) \(state)",
                    next: "see how the peers stand", "gluster peer status",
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
                why: "cluster.brick-multiplex is on, and gd2 can't take shared processes over",
                next: "see whether each node has the memory for that",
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
