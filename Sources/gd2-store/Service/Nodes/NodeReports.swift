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

    /// Queries `peers` concurrently. Many peers take turns, members first, because their handshakes
    /// would otherwise all time out together.
    func ask(
        _ peers: Set<PeerID>, within limit: Duration = Limits.nodeReport
    ) async -> [PeerID: PolledNode] {
        let limit = peers.count > Limits.reportsAtOnce ? Limits.patientReport : limit
        let first = peers.filter { $0 == self.peers.own || self.peers.isMember($0) }
        let end = ContinuousClock.now + Limits.reportsStartFor
        return await withTaskGroup(of: PolledNode.self) { group in
            var polled: [PeerID: PolledNode] = [:]
            for (index, peer) in (Array(first) + peers.subtracting(first).sorted()).enumerated() {
                if index >= Limits.reportsAtOnce, let one = await group.next() {
                    polled[one.peer] = one
                }
                group.addTask {
                    if .now < end { return await ask(peer, limit) }
                    return PolledNode(
                        peer: peer, report: nil,
                        message: "the query timed out before it reached this node")
                }
            }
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
