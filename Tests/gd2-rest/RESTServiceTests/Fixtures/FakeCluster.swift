import BrickAPI
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI
import StoreTesting
import SwiftProtobuf
import TestTiming

@testable import RESTControl

/// Fakes gd2-store's cluster API on an in-memory store. It maintains peer records as gd2-store
/// does, and records the requests it receives.
actor FakeCluster: ClusterCalls {
    private let store: InMemoryStore
    private var replies = [
        "layout.survey": "{"
            + (0..<12).map { #""\#($0)":\#(FakeCluster.soundRoot)"# }.joined(separator: ",") + "}"
    ]
    private static let soundRoot = #"{"modeAndOwner":[],"hasInvalidTime":false,"isWritable":true}"#
    private let identity: StoreIdentity
    private(set) var requests: [String] = []
    /// Whether the peers lock was held when a node was removed.
    private(set) var lockSeen = false
    var states: [PeerState]?
    private var known: [JoinToken] = []
    private var nodesNow: [PolledNode] = []
    private var membersNow: StoreMembers?
    private var saved: [StoreSnapshot] = []
    private var authoritiesNow: StoreAuthorities?
    private var statusNow = StoreStatus(available: true, message: "well")
    private var statusAnswers = Int.max
    private var whenStatusIsAsked: @Sendable () async throws -> Void = {}
    private(set) var statusAsked = 0
    private(set) var peersAsked = 0
    private var whenPeersAreAsked: @Sendable () async -> Void = {}

    init(store: InMemoryStore, identity: StoreIdentity) {
        self.store = store
        self.identity = identity
    }

    /// The posts sent to webhooks, and the statuses to return before defaulting to 200.
    private(set) var events: [WebhookPost] = []
    private var webhookStatuses: [Int] = []
    func set(webhookStatuses: [Int]) { self.webhookStatuses = webhookStatuses }

    func set(states: [PeerState]?) { self.states = states }
    func set(members: StoreMembers?) { membersNow = members }
    func set(status: StoreStatus) { statusNow = status }
    func set(snapshots: [StoreSnapshot]) { saved = snapshots }

    /// Status requests hang after `count` more responses.
    func set(statusAnswers count: Int) { statusAnswers = count }

    func set(whenStatusIsAsked body: @escaping @Sendable () async throws -> Void) {
        whenStatusIsAsked = body
    }

    func status() async throws -> StoreStatus {
        statusAsked += 1
        try await whenStatusIsAsked()
        if statusAnswers == 0 { try await hangUntilCancelled() }
        statusAnswers -= 1
        return statusNow
    }

    func set(whenPeersAreAsked body: @escaping @Sendable () async -> Void) {
        whenPeersAreAsked = body
    }

    func peers() async throws(GD2Error) -> [PeerState] {
        peersAsked += 1
        await whenPeersAreAsked()
        guard let states else { throw GD2Error(.unavailable, "no probes") }
        return states
    }

    private var added: PeerID?

    func replacePeer(_ peer: PeerID, address: String, code: String) async throws(GD2Error) {
        requests.append("replace \(peer) with \(address)")
    }

    func addPeer(
        _ address: String, code: String, metadata: [String: String]
    ) async throws(GD2Error) -> PeerID {
        requests.append("add \(address) code=\(code)")
        guard code != "wrong" else { throw GD2Error(.notAllowed, "the code is another") }
        var peer = Peer(
            id: PeerID(high: 7, low: 7), name: address, addresses: [address],
            clientAddresses: ["\(address):24007"])
        peer.metadata = metadata
        try await write(peer)
        added = peer.id
        return peer.id
    }

    func write(_ peer: Peer) async throws(GD2Error) {
        do {
            let key = identity.keys.peer(peer.id)
            let value = try RecordCoding.encode(peer)
            _ = try await store.txn(if: [], then: [.put(key: key, value: value)])
        } catch { throw GD2Error(.unavailable, "\(error)") }
    }

    func removePeer(
        _ peer: PeerID, force: Bool, isDryRun: Bool
    ) async throws(GD2Error) -> String {
        requests.append("remove \(peer) force=\(force) dry-run=\(isDryRun)")
        guard !isDryRun else { return "it would be removed" }
        do { lockSeen = try await store.get(identity.keys.lock("peers")) != nil } catch {
            throw GD2Error(.unavailable, "\(error)")
        }
        do {
            _ = try await store.txn(if: [], then: [.delete(key: identity.keys.peer(peer))])
        } catch { throw GD2Error(.unavailable, "\(error)") }
        return "removed"
    }

    func editPeer(
        _ id: PeerID, name: String?, addresses: [String]?, metadata: [String: String],
        removingMetadata: [String]
    ) async throws(GD2Error) {
        requests.append("edit \(id)")
        var peer: Peer
        do {
            let value = try await store.get(identity.keys.peer(id))?.value ?? []
            peer = try RecordCoding.decode(Peer.self, from: value)
        } catch { throw GD2Error(.notFound, "\(error)") }
        peer.name = name ?? peer.name
        peer.addresses = addresses ?? peer.addresses
        peer.metadata.merge(metadata) { _, new in new }
        for key in removingMetadata { peer.metadata[key] = nil }
        try await write(peer)
    }

    func createToken(
        validFor: Duration, uses: Int
    ) throws(GD2Error) -> (token: JoinToken, secret: String) {
        let token = JoinToken(
            id: "t\(known.count)", created: 1_000, expires: 1_000 + validFor.components.seconds,
            usesLeft: uses)
        known.append(token)
        return (token, "secret-\(token.id)")
    }

    func tokens() throws(GD2Error) -> [JoinToken] { known }

    func revokeToken(_ id: String) throws(GD2Error) {
        guard known.contains(where: { $0.id == id }) else {
            throw GD2Error(.notFound, "there is no token \(id)")
        }
        known.removeAll { $0.id == id }
    }

    func pair(validFor: Duration) throws(GD2Error) -> (code: String, expires: Int64) {
        ("12-34", 1_000 + validFor.components.seconds)
    }

    func join(token: String) throws(GD2Error) -> (ClusterID, PeerID) {
        guard token == "good" else { throw GD2Error(.notAllowed, "the token is not valid") }
        return (identity.cluster, identity.peer)
    }

    func check(_ change: CheckedChange) throws(GD2Error) -> String {
        requests.append("check \(change)")
        switch change {
        case .addPeer(_, code: "wrong"): throw GD2Error(.notAllowed, "the code is another")
        case .revokeToken(id: "t9"): throw GD2Error(.notFound, "there is no token t9")
        case .join(let token) where token != "good":
            throw GD2Error(.notAllowed, "the token is not valid")
        default: return "it would be done"
        }
    }

    func members() throws(GD2Error) -> StoreMembers {
        guard let membersNow else { throw GD2Error(.unavailable, "etcd is away") }
        return membersNow
    }

    func set(nodes: [PolledNode]) { nodesNow = nodes }

    func nodes() throws(GD2Error) -> [PolledNode] { nodesNow }

    func saveSnapshot() throws(GD2Error) -> StoreSnapshot {
        let made = StoreSnapshot(
            name: "s\(saved.count)", path: "/s", created: 5, bytes: 6, revision: 7, digest: "ab")
        saved.append(made)
        return made
    }

    func snapshots() throws(GD2Error) -> [StoreSnapshot] { saved }

    func volumes(inSnapshot name: String) async throws(GD2Error) -> [SnapshotVolume] { [] }

    func recover(snapshot: String?, isDryRun: Bool) throws(GD2Error) -> String {
        "\(isDryRun ? "would recover" : "recovered") from \(snapshot ?? "itself")"
    }

    func set(authorities: StoreAuthorities) { authoritiesNow = authorities }

    func renumber(_ addresses: [String: String], isDryRun: Bool) -> String { "connected" }
    func formerAddress() -> String? { nil }

    func authorities() throws(GD2Error) -> StoreAuthorities {
        guard let authoritiesNow else { throw GD2Error(.unavailable, "not known") }
        return authoritiesNow
    }

    func exchangeAuthorities(isDryRun: Bool) throws(GD2Error) -> String {
        requests.append("exchange dry=\(isDryRun)")
        return isDryRun ? "would be replaced" : "are replaced"
    }

    // MARK: Other nodes

    private var answers: [PeerID: Result<[UInt8], GD2Error>] = [:]
    private var whenAsked: [String: @Sendable () async -> Void] = [:]
    private var unreachable: Set<PeerID> = []
    /// The nodes that received a request to set the root layout of their bricks.
    private(set) var rootLayouts: Set<PeerID> = []

    func set(answer: [UInt8], of peer: PeerID) { answers[peer] = .success(answer) }
    /// Sets the JSON that every reachable node returns for this query.
    func set(reply: String, to query: String) { replies[query] = reply }
    func set(failure: GD2Error, of peer: PeerID) { answers[peer] = .failure(failure) }
    /// Sets what runs before a node answers this query.
    func set(whenAsked query: String, _ body: @escaping @Sendable () async -> Void) {
        whenAsked[query] = body
    }
    /// Calls to this node hang until the caller cancels them.
    func setSilent(_ peer: PeerID) { unreachable.insert(peer) }

    func send(_ event: WebhookPost) async throws(GD2Error) -> Int {
        events.append(event)
        let status = webhookStatuses.isEmpty ? 200 : webhookStatuses.removeFirst()
        guard status > 0 else { throw GD2Error(.unavailable, "no route") }
        return status
    }

    func callBrick(
        of peer: PeerID, method: String, message: [UInt8], timeout: Duration
    ) async throws(GD2Error) -> [UInt8] {
        // A newly added node's gd2-brickd is up immediately.
        if peer == added { return [] }
        requests.append("\(method) of \(peer)")
        if unreachable.contains(peer) { try? await hangUntilCancelled() }
        guard let answer = answers[peer] else {
            throw GD2Error(.unavailable, "peer \(peer) does not answer")
        }
        if method == BrickMethod.ask,
            let request = try? Gd2_Brick_V1_AskRequest(serializedBytes: message),
            let json = replies[request.question]
        {
            await whenAsked[request.question]?()
            let reply = Gd2_Brick_V1_AskReply.with { $0.answer = Data(json.utf8) }
            do { return try reply.serializedBytes() } catch {
                throw GD2Error(.internal, "\(error)")
            }
        }
        if method == BrickMethod.ask,
            (try? Gd2_Brick_V1_AskRequest(serializedBytes: message))?.question.hasPrefix(
                "layout.set-root") == true
        {
            rootLayouts.insert(peer)
            // An `AskReply` whose first field is the JSON value `true`.
            return [0x0A, 4] + Array("true".utf8)
        }
        return try answer.get()
    }
}
