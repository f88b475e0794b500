import FoundationEssentials
public import GD2Error
import GRPCCore
public import GlusterModel
import LocalGRPC
import NIOCore
import SwiftProtobuf

/// A client for gd2-store's cluster API on `store.sock`: peers, members, snapshots and calls to
/// gd2-brickd on other nodes. Throws ``GD2Error`` with a message for the operator.
public struct ClusterClient: Sendable {
    private let store: StoreClient
    /// Joins, removals and snapshots do network and disk work.
    private static let longCall = Duration.seconds(60)
    private static let shortCall = Duration.seconds(5)
    /// Longer than gd2-store's own timeout for a webhook.
    private static let sending = Duration.seconds(10)
    private static let resolving = Duration.seconds(2)

    public init(_ store: StoreClient) { self.store = store }

    private var cluster: Gd2_Store_V1_Cluster.Client<StoreClient.Transport> {
        .init(wrapping: store.grpc)
    }

    // MARK: Peers

    /// Returns all nodes, including this one, as of the last probes. Works without etcd.
    public func peers() async throws(GD2Error) -> [PeerState] {
        let reply = try await call(Self.shortCall) { options in
            try await cluster.peers(.init(), options: options)
        }
        return reply.peers.compactMap(PeerState.init)
    }

    /// Adds a node and returns its peer ID. `code` is its pairing code, or empty for an open join.
    public func addPeer(
        _ address: String, code: String, metadata: [String: String]
    ) async throws(GD2Error) -> PeerID {
        let request = Gd2_Store_V1_AddPeerRequest.with {
            $0.address = address
            $0.code = code
            $0.metadata = metadata
        }
        let reply = try await call(Self.longCall) { options in
            try await cluster.addPeer(request, options: options)
        }
        return try Self.peer(reply.peerID)
    }

    /// Gives the ID of the lost node `peer` to the machine at `address`.
    public func replacePeer(_ peer: PeerID, address: String, code: String) async throws(GD2Error) {
        let request = Gd2_Store_V1_AddPeerRequest.with {
            $0.address = address
            $0.code = code
            $0.replaces = peer.description
        }
        _ = try await call(Self.longCall) { options in
            try await cluster.addPeer(request, options: options)
        }
    }

    /// Returns a description of what was done, or of what would be done if `isDryRun` is set.
    public func removePeer(
        _ peer: PeerID, force: Bool, isDryRun: Bool
    ) async throws(GD2Error) -> String {
        let request = Gd2_Store_V1_RemovePeerRequest.with {
            $0.peerID = peer.description
            $0.force = force
            $0.dryRun = isDryRun
        }
        return try await call(Self.longCall) { options in
            try await cluster.removePeer(request, options: options).message
        }
    }

    /// A nil `name` or `addresses` leaves that field unchanged.
    public func editPeer(
        _ peer: PeerID, name: String?, addresses: [String]?, metadata: [String: String],
        removingMetadata: [String]
    ) async throws(GD2Error) {
        let request = Gd2_Store_V1_EditPeerRequest.with {
            $0.peerID = peer.description
            $0.name = name ?? ""
            $0.addresses = addresses ?? []
            $0.metadata = metadata
            $0.metadataRemoved = removingMetadata
        }
        _ = try await call(Self.shortCall) { options in
            try await cluster.editPeer(request, options: options)
        }
    }

    // MARK: Joining

    /// Returns a new token and the secret that a node joins with. The secret is only returned once.
    public func createToken(
        validFor: Duration, uses: Int
    ) async throws(GD2Error) -> (token: JoinToken, secret: String) {
        let request = Gd2_Store_V1_CreateTokenRequest(validFor: validFor, uses: uses)
        let reply = try await call(Self.shortCall) { options in
            try await cluster.createToken(request, options: options)
        }
        return (JoinToken(reply.token), reply.secret)
    }

    public func tokens() async throws(GD2Error) -> [JoinToken] {
        try await call(Self.shortCall) { options in
            try await cluster.listTokens(.init(), options: options).tokens.map(JoinToken.init)
        }
    }

    public func revokeToken(_ id: String) async throws(GD2Error) {
        _ = try await call(Self.shortCall) { options in
            try await cluster.revokeToken(.with { $0.id = id }, options: options)
        }
    }

    /// Returns the pairing code for ``addPeer(_:code:metadata:)`` and its expiry in Unix time.
    /// Fails if this node is already in a cluster.
    public func pair(
        validFor: Duration
    ) async throws(GD2Error) -> (code: String, expires: Int64) {
        let request = Gd2_Store_V1_PairRequest(validFor: validFor)
        let reply = try await call(Self.shortCall) { options in
            try await cluster.pair(request, options: options)
        }
        return (reply.code, reply.expiresUnix)
    }

    /// Joins the cluster that issued `token`. Returns the cluster ID and this node's peer ID.
    public func join(token: String) async throws(GD2Error) -> (ClusterID, PeerID) {
        let reply = try await call(Self.longCall) { options in
            try await cluster.join(.with { $0.token = token }, options: options)
        }
        guard let id = ClusterID(reply.clusterID) else {
            throw GD2Error(.internal, "gd2-store returned no cluster ID")
        }
        return (id, try Self.peer(reply.peerID))
    }

    /// Describes what `change` would do, or throws the error that it would fail with.
    public func check(_ change: CheckedChange) async throws(GD2Error) -> String {
        try await call(Self.longCall) { options in
            try await cluster.check(Gd2_Store_V1_CheckRequest(change), options: options).message
        }
    }

    // MARK: etcd members

    public func members() async throws(GD2Error) -> StoreMembers {
        let reply = try await call(Self.shortCall) { options in
            try await cluster.members(.init(), options: options)
        }
        return StoreMembers(
            members: reply.members.map(StoreMember.init), plan: reply.plan,
            votersWanted: Int(reply.votersWanted),
            external: reply.hasExternal ? ExternalStore(reply.external) : nil,
            missing: reply.missing)
    }

    /// Returns the status report of every node, including this one. Hundreds of nodes take up to
    /// ten seconds.
    public func nodes() async throws(GD2Error) -> [PolledNode] {
        let reply = try await call(Self.shortCall * 3) { options in
            try await cluster.nodes(.init(), options: options)
        }
        return reply.nodes.compactMap(PolledNode.init)
    }

    /// Returns the ports on other nodes that are unreachable from this node.
    public func blocked(_ ports: [PeerPort]) async throws(GD2Error) -> [PeerPort] {
        let request = Gd2_Store_V1_TryPortsRequest.with {
            $0.ports = ports.map { port in
                .with { ($0.host, $0.port) = (port.host, UInt32(clamping: port.port)) }
            }
        }
        let reply = try await call(Self.shortCall) { options in
            try await cluster.tryPorts(request, options: options)
        }
        return reply.blocked.map { PeerPort(host: $0.host, port: Int($0.port)) }
    }

    /// Resolves `host` in gd2-store, or in this process if gd2-store is stopped or too old. Returns
    /// nil after a timeout.
    public func lookup(_ host: String) async -> HostLookup? {
        do {
            return try await HostLookup.method.call(
                host, through: store.grpc, timeout: Self.resolving)
        } catch let error as RPCError where error.code == .deadlineExceeded {
            return nil
        } catch { return await HostLookup.system(host) }
    }

    /// Returns a description of what was done, or would be done in a dry run.
    public func renumber(_ addresses: [String: String], isDryRun: Bool) async throws(GD2Error)
        -> String
    {
        let request = RenumberCall(addresses: addresses, isDryRun: isDryRun)
        return try await call(Self.longCall) { _ in
            try await RenumberCall.method.call(request, through: store.grpc, timeout: Self.longCall)
        }
    }

    /// Returns the address that this node's etcd member has lost, if any.
    public func formerAddress() async throws(GD2Error) -> String? {
        try await call(Self.shortCall) { _ in
            try await RenumberCall.formerAddress.call(
                true, through: store.grpc, timeout: Self.shortCall)
        }
    }

    /// Sends `event` from this node and returns the HTTP status of the response.
    public func send(_ event: WebhookPost) async throws(GD2Error) -> Int {
        let request = Gd2_Store_V1_SendEventRequest.with {
            ($0.url, $0.headers, $0.body) = (event.url, event.headers, event.body)
        }
        let reply = try await call(Self.sending + event.extraTime) { options in
            try await cluster.sendEvent(request, options: options)
        }
        return Int(reply.status)
    }

    public func saveSnapshot() async throws(GD2Error) -> StoreSnapshot {
        try await call(Self.longCall) { options in
            StoreSnapshot(try await cluster.saveSnapshot(.init(), options: options))
        }
    }

    /// Returns the store snapshots on this node's disk, newest first.
    public func snapshots() async throws(GD2Error) -> [StoreSnapshot] {
        try await call(Self.longCall) { options in
            try await cluster.listSnapshots(.init(), options: options)
                .snapshots.map(StoreSnapshot.init)
        }
    }

    /// Makes this node the only voter in a new epoch, using `snapshot` or, if that is nil, its own
    /// database. Returns a description of what was done, or would be done in a dry run.
    public func recover(
        snapshot: String?, isDryRun: Bool
    ) async throws(GD2Error) -> String {
        let request = Gd2_Store_V1_RecoverRequest.with {
            $0.snapshot = snapshot ?? ""
            $0.dryRun = isDryRun
        }
        return try await call(Self.longCall) { options in
            try await cluster.recover(request, options: options).message
        }
    }

    public func volumes(inSnapshot name: String) async throws(GD2Error) -> [SnapshotVolume] {
        try await call(Self.longCall) { _ in
            try await SnapshotVolume.method.call(name, through: store.grpc, timeout: Self.longCall)
        }
    }

    // MARK: CAs

    /// Returns this node's CAs and the current or last CA rotation. Works without etcd.
    public func authorities() async throws(GD2Error) -> StoreAuthorities {
        try await call(Self.shortCall) { options in
            StoreAuthorities(try await cluster.authorities(.init(), options: options))
        }
    }

    /// Starts a rotation of both CAs, which continues in the background. Returns a description of
    /// what was done, or would be done in a dry run.
    public func exchangeAuthorities(isDryRun: Bool) async throws(GD2Error) -> String {
        try await call(Self.longCall) { options in
            try await cluster.exchangeAuthorities(.with { $0.dryRun = isDryRun }, options: options)
                .message
        }
    }

    // MARK: Other nodes

    /// Calls `method` on the gd2-brickd of `peer` and returns the serialized responses.
    public func callBrick(
        of peer: PeerID, method: String, message: [UInt8], timeout: Duration
    ) async throws(GD2Error) -> [UInt8] {
        let limit = timeout.components
        let request = Gd2_Store_V1_CallBrickRequest.with {
            $0.peerID = peer.description
            $0.method = method
            $0.message = Data(message)
            $0.timeoutMs = UInt32(
                clamping: limit.seconds * 1_000 + limit.attoseconds / 1_000_000_000_000_000)
        }
        return try await call(timeout) { options in
            try await cluster.callBrick(request, options: options) { answers in
                var all: [UInt8] = []
                for try await answer in answers.messages { all += answer.message }
                return all
            }
        }
    }

    private func call<Value>(
        _ timeout: Duration, _ body: (CallOptions) async throws -> Value
    ) async throws(GD2Error) -> Value {
        do { return try await body(LocalClient.options(timeout: timeout, wait: true)) } catch {
            guard let error = error as? RPCError else { throw GD2Error(.internal, "\(error)") }
            throw GD2Error(error, from: "gd2-store")
        }
    }

    private static func peer(_ text: String) throws(GD2Error) -> PeerID {
        guard let id = PeerID(text) else {
            throw GD2Error(.internal, "gd2-store returned an invalid peer ID \"\(text)\"")
        }
        return id
    }
}
