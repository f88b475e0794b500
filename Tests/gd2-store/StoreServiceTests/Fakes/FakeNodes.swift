import Certificates
import FoundationEssentials
import GRPCCore
import GlusterModel
import Membership
import StoreAPI
import SwiftASN1
import SwiftProtobuf
import Synchronization
import X509

@testable import StoreService

/// The other nodes of the cluster. Each node runs every request while it is reachable.
final class FakeNodes: NodeCalls {
    enum Call: Hashable {
        case run(UInt64, on: PeerID)
        case stop(UInt64, on: PeerID)
        case restart(PeerID, trusting: Set<String>)
        case leave(PeerID)
    }

    private struct State {
        /// Each node's probe response. A node without one is down.
        var replies: [PeerID: Gd2_Node_V1_ProbeReply] = [:]
        /// Nodes that report the node under test as removed.
        var refusing: Set<PeerID> = []
        var calls: [Call] = []
        var probes = 0
        /// Member URLs that differ from the node's first address.
        var urls: [PeerID: String] = [:]
        /// Nodes that respond only to probes with a longer timeout, each with a closure that runs
        /// during the delay.
        var late: [PeerID: @Sendable () -> Void] = [:]
    }
    private let state = Mutex(State())
    private let etcd: FakeEtcd
    /// The test uses this stream to send one node's heartbeats.
    let heartbeat = AsyncStream.makeStream(of: Void.self)

    init(etcd: FakeEtcd) { self.etcd = etcd }

    var calls: [Call] { state.withLock { $0.calls } }
    var probes: Int { state.withLock { $0.probes } }

    func answer(_ peer: PeerID, _ change: (inout Gd2_Node_V1_ProbeReply) -> Void = { _ in }) {
        state.withLock { state in
            var reply = state.replies[peer] ?? .with { $0.peerID = peer.description }
            change(&reply)
            state.replies[peer] = reply
        }
    }

    func delay(_ peer: PeerID, by meanwhile: (@Sendable () -> Void)?) {
        state.withLock { $0.late[peer] = meanwhile }
    }

    let redials = Atomic(0)

    func setURL(_ url: String?, of peer: PeerID) { state.withLock { $0.urls[peer] = url } }
    func crash(_ peer: PeerID) { state.withLock { $0.replies[peer] = nil } }
    func refuse(_ peer: PeerID) { state.withLock { _ = $0.refusing.insert(peer) } }

    private func reply(of peer: Peer) throws -> Gd2_Node_V1_ProbeReply {
        try state.withLock { state in
            if state.refusing.contains(peer.id) {
                throw RPCError(
                    code: .permissionDenied, message: "removed",
                    metadata: [NodeRefusal.key: "removed"])
            }
            guard let reply = state.replies[peer.id] else {
                throw RPCError(code: .unavailable, message: "connection refused")
            }
            var timed = reply
            if timed.clockNs == 0 { timed.clockNs = Int64(Date().timeIntervalSince1970 * 1e9) }
            return timed
        }
    }

    private func call(_ call: Call, _ peer: Peer) throws {
        _ = try reply(of: peer)
        state.withLock { $0.calls.append(call) }
    }

    func probe(
        _ peer: Peer, _ request: Gd2_Node_V1_ProbeRequest, within limit: Duration
    ) throws -> Gd2_Node_V1_ProbeReply {
        state.withLock { $0.probes += 1 }
        if let meanwhile = state.withLock({ $0.late[peer.id] }) {
            guard limit > Limits.probe else { throw RPCError(code: .deadlineExceeded, message: "") }
            meanwhile()
        }
        return try reply(of: peer)
    }

    func heartbeats(
        of peer: Peer, _ request: Gd2_Node_V1_ProbeRequest,
        _ each: @escaping @Sendable (Gd2_Node_V1_ProbeReply) -> Bool
    ) async throws {
        for await _ in heartbeat.stream where try !each(reply(of: peer)) { return }
    }

    func report(of peer: Peer, within limit: Duration) throws -> NodeReport {
        throw RPCError(code: .unimplemented, message: "not in this test")
    }

    func prepareMember(on peer: Peer) throws -> (publicKey: String, url: String) {
        _ = try reply(of: peer)
        let key = try KeyPair.newKey().publicKey.serializeAsPEM().pemString
        return (key, state.withLock { $0.urls[peer.id] } ?? "https://\(peer.addresses[0]):2380")
    }

    func runMember(on peer: Peer, _ request: Gd2_Node_V1_RunMemberRequest) throws {
        try call(.run(request.memberID, on: peer.id), peer)
        answer(peer.id) { reply in
            reply.memberID = request.memberID
            reply.roleDigest = request.roleDigest
            reply.memberRuns = true
        }
        etcd.start(request.memberID, on: peer.id)
    }

    func stopMember(_ member: UInt64, on peer: Peer) throws {
        try call(.stop(member, on: peer.id), peer)
        answer(peer.id) { reply in
            reply.memberID = 0
            reply.roleDigest = ""
            reply.memberRuns = false
        }
    }

    func restartMember(on peer: Peer, trusting trusted: Set<String>) throws {
        try call(.restart(peer.id, trusting: trusted), peer)
    }

    func leave(_ peer: Peer) throws { try call(.leave(peer.id), peer) }

    func sign(publicKey: String, by voter: Peer) throws -> String {
        throw RPCError(code: .unimplemented, message: "not in this test")
    }

    func address(of peer: PeerID) -> HostPort? { nil }
    func failed(_ peer: PeerID) { redials.add(1, ordering: .relaxed) }
    func keepOnly(_ peers: Set<PeerID>) {}
}
