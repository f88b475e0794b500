import FoundationEssentials
import GRPCCore
import GlusterModel
import StoreAPI

/// Asks nodes what they say of themselves; nobody waits for one that is known not to answer.
struct NodeReports: Sendable {
    let peers: PeerDirectory
    let nodes: any NodeCalls
    let liveness: Liveness
    let own: OwnReport

    /// Of those of `peers` that are peers; all at once.
    func ask(
        _ peers: Set<PeerID>, within limit: Duration = Limits.nodeReport
    ) async -> [PeerID: AskedNode] {
        await withTaskGroup(of: AskedNode.self) { group in
            for peer in peers { group.addTask { await ask(peer, limit) } }
            var asked: [PeerID: AskedNode] = [:]
            for await one in group { asked[one.peer] = one }
            return asked
        }
    }

    private func ask(_ peer: PeerID, _ limit: Duration) async -> AskedNode {
        if peer == peers.own { return AskedNode(peer: peer, report: await own.now) }
        guard let known = self.peers.peer(peer) else {
            return AskedNode(peer: peer, report: nil, message: "it is not known here")
        }
        let seen = liveness.of(peer)
        // One that was never asked may answer.
        if !seen.isReachable, seen.unreachableSince != nil {
            return AskedNode(peer: peer, report: nil, message: "it does not answer")
        }
        do {
            return AskedNode(peer: peer, report: try await nodes.report(of: known, within: limit))
        } catch let error as RPCError where error.code == .unimplemented {
            return AskedNode(
                peer: peer, report: nil,
                message: "its version \(seen.version) does not say it: upgrade it")
        } catch {
            return AskedNode(peer: peer, report: nil, message: "it does not answer in time")
        }
    }
}
