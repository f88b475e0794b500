import FoundationEssentials
import GRPCCore
import GlusterModel
import StoreAPI

/// Requests status reports from nodes, without waiting for nodes known to be unreachable.
struct NodeReports: Sendable {
    let peers: PeerDirectory
    let nodes: any NodeCalls
    let liveness: Liveness
    let own: OwnReport

    /// Queries `peers` concurrently.
    func ask(
        _ peers: Set<PeerID>, within limit: Duration = Limits.nodeReport
    ) async -> [PeerID: PolledNode] {
        await withTaskGroup(of: PolledNode.self) { group in
            for peer in peers { group.addTask { await ask(peer, limit) } }
            var polled: [PeerID: PolledNode] = [:]
            for await one in group { polled[one.peer] = one }
            return polled
        }
    }

    private func ask(_ peer: PeerID, _ limit: Duration) async -> PolledNode {
        if peer == peers.own { return PolledNode(peer: peer, report: await own.now) }
        guard let known = self.peers.peer(peer) else {
            return PolledNode(peer: peer, report: nil, message: "node is not in the peer list")
        }
        let seen = liveness.of(peer)
        // A node that has not been probed yet may still respond.
        if !seen.isReachable, seen.unreachableSince != nil {
            return PolledNode(peer: peer, report: nil, message: "node is unreachable")
        }
        do {
            return PolledNode(peer: peer, report: try await nodes.report(of: known, within: limit))
        } catch let error as RPCError where error.code == .unimplemented {
            return PolledNode(
                peer: peer, report: nil,
                message: "node runs gd2 \(seen.version), which does not support status reports; "
                    + "upgrade the node")
        } catch {
            return PolledNode(peer: peer, report: nil, message: "request timed out")
        }
    }
}
