import GlusterModel
import Membership
import StoreAPI
import StoreMirror
import StoreSchema
import Synchronization

/// This node's last known peers, tokens and members, and whether they are current.
final class PeerDirectory: Sendable {
    private struct State {
        var records = PeerRecords()
        /// The members in the view. Those in `records` may have been reported by another node.
        var storedMembers: StoredMembers?
        var isCurrent = false
        var revision: Int64 = 0
        /// The number of the view that the records came from.
        var number: UInt64 = 0
    }

    let own: PeerID
    private let cluster: ClusterID
    private let state = Mutex(State())
    /// Each stream finishes when its peer is removed.
    private let waiters = Mutex<[PeerID: [Int: AsyncStream<Void>.Continuation]]>([:])
    private let waiterNext = Atomic<Int>(0)

    /// `voters` are the voters at the time this node joined. They are used until the mirror syncs.
    init(own: PeerID, cluster: ClusterID, voters: [KnownVoters.Voter]) {
        self.own = own
        self.cluster = cluster
        var records = PeerRecords()
        for voter in voters {
            let places = voter.addresses.compactMap { HostPort($0, defaultPort: 24_008) }
            var peer = Peer(
                id: voter.peer, name: places.first?.host ?? "", addresses: places.map(\.host),
                clientAddresses: [])
            peer.nodePort = places.first?.port
            records.peers[voter.peer] = peer
        }
        records.members = StoredMembers(
            members: voters.map { .init(id: 0, peer: $0.peer, isLearner: false) })
        let known = records
        state.withLock { $0.records = known }
    }

    /// Applies a newer view from gd2-store's mirror. Returns false if only the revision changed.
    @discardableResult func update(_ view: MirrorView) -> Bool {
        // The saved view may belong to the node's previous cluster.
        guard let keys = view.identity?.keys, keys.cluster == cluster, view.revision > 0 else {
            return true
        }
        let isCurrent = view.freshness == .current
        let isKnown = state.withLock { state in
            guard state.number == view.number, state.revision > 0 else { return false }
            state.isCurrent = isCurrent
            state.revision = view.revision
            if isCurrent, let stored = state.storedMembers { state.records.members = stored }
            return true
        }
        if isKnown { return false }
        let known = state.withLock { state in
            state.revision == 0
                ? nil : view.keysChanged(since: state.number).map { (state.records, $0) }
        }
        let records = PeerRecords(view.values, keys, known: known)
        state.withLock { state in
            state = State(
                records: records, storedMembers: records.members, isCurrent: isCurrent,
                revision: view.revision, number: view.number)
        }
        let ended = waiters.withLock { waiters in
            let gone = waiters.filter {
                records.removed.contains($0.key) && records.peers[$0.key] == nil
            }
            for peer in gone.keys { waiters[peer] = nil }
            return gone.values.flatMap(\.values)
        }
        for stream in ended { stream.finish() }
        return true
    }

    private func known<Value: Sendable>(_ part: (PeerRecords) -> Value) -> Value {
        state.withLock { part($0.records) }
    }

    var peers: [PeerID: Peer] { known(\.peers) }
    var leaving: Set<PeerID> { known(\.leaving) }
    var tokens: [String: StoredToken] { known(\.tokens) }
    var rotation: StoredCARotation? { known(\.rotation) }
    var rotationRequest: StoredRotationRequest? { known(\.rotationRequest) }
    var restartSlot: PeerID? { known(\.restartSlot) }
    var holders: [PeerID: KeyHolder] { known(\.holders) }
    var removedHolders: [PeerID: StoredRemovedHolder] { known(\.removedHolders) }
    var schemaVersion: Int? { known(\.schemaVersion) }
    var epoch: Epoch? { known(\.epoch) }
    var builds: [PeerID: [String: BuildReport]] { known(\.builds) }

    var checkIns: [PeerID: Int64] { known(\.checkIns) }
    var pace: ClusterPace { known { ClusterPace(peers: $0.peers.count) } }
    /// Whether this is a non-member in a large cluster, which must limit its load on the voters.
    var isOneOfMany: Bool { pace.isLarge && !isMember(own) }

    /// The peer's address in the server network, or nil if it has none.
    func backAddress(of peer: PeerID) -> String? { known { $0.backAddresses[peer] } }

    var revision: Int64 { state.withLock { $0.revision } }
    var isCurrent: Bool { state.withLock { $0.isCurrent } }

    /// Returns when the view has `revision`, so that this program sees what it wrote.
    func wait(for revision: Int64) async throws {
        for _ in 0..<1_000 {
            if self.revision >= revision { return }
            try await Task.sleep(for: .milliseconds(2))
        }
    }

    func peer(_ id: PeerID) -> Peer? { known { $0.peers[id] } }
    func knows(_ id: PeerID) -> Bool { peer(id) != nil }
    /// Falls back to the ID if the name is unknown.
    func name(of id: PeerID) -> String { peer(id)?.name ?? "\(id)" }
    func isRemoved(_ id: PeerID) -> Bool {
        known { $0.removed.contains(id) && $0.peers[id] == nil }
    }
    /// Finds a token by the fingerprint of its key.
    func token(_ fingerprint: String) -> StoredToken? { known { $0.tokens[fingerprint] } }

    /// The members as last written by the leader, or as reported by another node since then.
    var members: StoredMembers {
        get { known(\.members) }
        set { state.withLock { $0.records.members = newValue } }
    }

    /// Adopts another node's member list, unless this node's view is current.
    func learn(_ members: [StoredMembers.Member]) {
        state.withLock { state in
            guard !state.isCurrent else { return }
            let external = state.records.members.external
            state.records.members = StoredMembers(members: members, external: external)
        }
    }

    /// The voters, excluding this node.
    var otherVoters: [PeerID] {
        members.members.filter { !$0.isLearner && $0.peer != own }.map(\.peer)
    }

    func isMember(_ peer: PeerID) -> Bool { members.members.contains { $0.peer == peer } }

    /// Returns when `peer` is removed, or when the task is cancelled.
    func removal(of peer: PeerID) async {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self)
        let id = waiterNext.add(1, ordering: .relaxed).newValue
        waiters.withLock { $0[peer, default: [:]][id] = continuation }
        defer { waiters.withLock { $0[peer]?[id] = nil } }
        for await _ in stream {}
    }
}
