import Certificates
import FoundationEssentials
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import GlusterModel
import LocalGRPC
import Metrics
import SwiftASN1
import Synchronization
import X509

/// The caller on a connection to port 24008, identified by its TLS key.
enum NodeCaller: Hashable, Sendable {
    case peer(PeerID)
    /// A node that holds a join token, by the fingerprint of the token's key.
    case token(String)
    /// A node that this node has invited, by the fingerprint of the key that it was given.
    case invited(String)
    /// The holder of this node's pairing code.
    case pairing
    /// A holder of this node's probe token.
    case prober
    /// An unauthenticated caller. Only possible when `open-join` is enabled.
    case anybody
}

/// Maps certificates to callers. It runs at every handshake, before any request data is read, and
/// again for every call, because a node can be removed while it is connected.
final class NodeCallers: Sendable {
    private let certificates: ClusterCertificates
    private let peers: PeerDirectory
    private let pairing: Pairing
    private let invitations: Invitations
    private let isOpen: Bool
    private let probeToken: ProbeTokenFile?
    /// Names of keys whose chain was verified, by the key's fingerprint.
    private let verified = Mutex<[String: (peer: PeerID, until: Date)]>([:])
    /// Running calls, which are aborted when a CA is no longer trusted.
    private let running = Mutex<[Int: AsyncStream<Void>.Continuation]>([:])
    private let runningNext = Atomic<Int>(0)
    /// Incremented when a CA is no longer trusted.
    private let trust = Atomic<Int>(0)

    init(
        certificates: ClusterCertificates, peers: PeerDirectory, pairing: Pairing,
        invitations: Invitations, isOpen: Bool, probeToken: ProbeTokenFile? = nil
    ) {
        self.certificates = certificates
        self.peers = peers
        self.pairing = pairing
        self.invitations = invitations
        self.isOpen = isOpen
        self.probeToken = probeToken
    }

    /// Returns nil if the caller must be rejected.
    func caller(of leaf: Certificate) async -> NodeCaller? {
        let key = CertificateChain.fingerprint(of: leaf.publicKey)
        let now = Date()
        // Match the key first, so that a token holder cannot self-sign a certificate with a peer's
        // name.
        if pairing.matches(key, now: now) { return .pairing }
        if invitations.isOpen(key, now: now) { return .invited(key) }
        if peers.token(key)?.isUsable(now: now) == true { return .token(key) }
        if let known = verified.withLock({ $0[key] }), known.until > now {
            return .peer(known.peer)
        }
        let before = trust.load(ordering: .acquiring)
        guard let roots = try? certificates.nodeRoots(),
            let name = try? await CertificateChain.verifiedName(of: leaf, roots: roots),
            let peer = PeerID(name)
        else {
            // Checked last, so that calls from peers do not read the file.
            if probeToken?.matches(key) == true { return .prober }
            return isOpen ? .anybody : nil
        }
        verified.withLock { known in
            guard trust.load(ordering: .acquiring) == before else { return }
            if known.count >= Limits.verifiedKeysMax { known = [:] }
            known[key] = (peer, leaf.notValidAfter)
        }
        return .peer(peer)
    }

    /// Forces all callers to authenticate again, after a CA is no longer trusted.
    func forget() {
        verified.withLock { known in
            trust.add(1, ordering: .acquiringAndReleasing)
            known = [:]
        }
        let ended = running.withLock { running in
            defer { running = [:] }
            return Array(running.values)
        }
        for one in ended { one.finish() }
    }

    /// Returns when a CA is no longer trusted, or when the task is cancelled.
    func forgotten() async {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self)
        let id = runningNext.add(1, ordering: .relaxed).newValue
        running.withLock { $0[id] = continuation }
        defer { running.withLock { $0[id] = nil } }
        for await _ in stream {}
    }

    private static let joinsOnly = RPCError(
        code: .permissionDenied,
        message: "the caller is not authenticated as a cluster node; "
            + "only join requests are allowed")

    /// Checks whether the caller may call the method at all. The method does any further checks.
    func refusal(of caller: NodeCaller, calling method: MethodDescriptor) -> RPCError? {
        let name =
            method.service.fullyQualifiedService == "gd2.node.v1.Node" ? method.method : ""
        switch caller {
        case .token, .invited:
            return ["Join", "CheckJoin"].contains(name) ? nil : Self.joinsOnly
        case .pairing, .prober:
            return ["Invite", "CheckInvite"].contains(name) ? nil : Self.joinsOnly
        case .anybody:
            let all = ["Join", "CheckJoin", "Invite", "CheckInvite"]
            return all.contains(name) ? nil : Self.joinsOnly
        case .peer(let peer):
            if peers.isRemoved(peer) {
                return RPCError(
                    code: .permissionDenied, message: NodeRefusal.removed(peer).message,
                    metadata: [NodeRefusal.key: "removed"])
            }
            return peers.knows(peer)
                ? nil
                : RPCError(
                    code: .unavailable,
                    message:
                        "the remote node does not yet recognize node \(peer) as "
                        + "part of the cluster; "
                        + "try again, or see glustercli peer status")
        }
    }
}

/// The error returned to a node that was removed from the cluster.
enum NodeRefusal {
    static let key = "gd2-refusal"

    static func removed(_ peer: PeerID) -> (message: String, key: String) {
        ("node \(peer) was removed from this cluster", key)
    }

    static func isRemoval(_ error: any Error) -> Bool {
        guard let error = error as? RPCError, error.code == .permissionDenied else { return false }
        return error.metadata[stringValues: key].contains("removed")
    }
}

/// The value of `context.transportSpecific` for services on port 24008.
struct NodeCallerContext: ServerContext.TransportSpecific {
    var caller: NodeCaller
}

extension ServerContext {
    /// The calling peer. Throws if the caller is not a peer.
    var callingPeer: PeerID {
        get throws {
            guard let context = transportSpecific as? NodeCallerContext,
                case .peer(let peer) = context.caller
            else {
                throw RPCError(
                    code: .permissionDenied, message: "only cluster nodes may call this method")
            }
            return peer
        }
    }

    var nodeCaller: NodeCaller? { (transportSpecific as? NodeCallerContext)?.caller }
}

/// Authorizes every call, and aborts the running calls of a node that is removed.
struct NodeCallerInterceptor: ServerInterceptor {
    let callers: NodeCallers
    let peers: PeerDirectory
    let calls = Counter(label: "gd2_store_node_calls_total")

    @concurrent func intercept<Input: Sendable, Output: Sendable>(
        request: StreamingServerRequest<Input>, context: ServerContext,
        next:
            @concurrent @Sendable (StreamingServerRequest<Input>, ServerContext) async throws ->
            StreamingServerResponse<Output>
    ) async throws -> StreamingServerResponse<Output> {
        calls.increment()
        guard
            let transport = context.transportSpecific as? HTTP2ServerTransport.Posix.Context,
            let leaf = transport.peerCertificate, let caller = await callers.caller(of: leaf)
        else {
            throw RPCError(
                code: .unauthenticated, message: "a certificate from this cluster is required")
        }
        if let refusal = callers.refusal(of: caller, calling: context.descriptor) { throw refusal }
        if case .peer(let peer) = caller, Installation.isRevoked(leaf, of: peers.peer(peer)) {
            throw RPCError(
                code: .permissionDenied, message: "another machine has replaced node \(peer)",
                metadata: [NodeRefusal.key: "removed"])
        }
        var context = context
        context.transportSpecific = NodeCallerContext(caller: caller)
        var response = try await next(request, context)
        guard case .peer(let peer) = caller, case .success(var contents) = response.accepted else {
            return response
        }
        let (produce, peers, callers) = (contents.producer, peers, callers)
        contents.producer = { writer in
            try await withThrowingTaskGroup(of: Metadata?.self) { group in
                group.addTask { try await produce(writer) }
                group.addTask {
                    await peers.removal(of: peer)
                    guard !Task.isCancelled else { return nil }
                    throw RPCError(
                        code: .permissionDenied, message: NodeRefusal.removed(peer).message,
                        metadata: [NodeRefusal.key: "removed"])
                }
                group.addTask {
                    await callers.forgotten()
                    return nil
                }
                defer { group.cancelAll() }
                guard let result = try await group.next() ?? nil else {
                    throw RPCError(
                        // The call may already have taken effect.
                        code: .deadlineExceeded,
                        message: "a CA rotation interrupted the request; "
                            + "check whether the request took effect before you try again")
                }
                return result
            }
        }
        response.accepted = .success(contents)
        return response
    }
}
