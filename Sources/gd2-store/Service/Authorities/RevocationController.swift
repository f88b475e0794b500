import GlusterModel
import Logging
import Membership
import StoreAPI
import Synchronization

/// Runs on the leader's node. Decides when to rotate the CAs because a removed node held their
/// keys, and deletes that node's record afterwards.
final class RevocationController: Sendable {
    private let node: NodeParts
    private let store: any KeyValueStore
    private let liveness: Liveness
    private let leadership: Leadership
    private let now: Now
    let holders: KeyHolders

    private struct Memory {
        var removed: Set<PeerID> = []
        /// The start of the current period with stable membership and no removals.
        var quietSince: ContinuousClock.Instant?
        var wait: RevocationWait?
    }
    private let memory = Mutex(Memory())

    init(
        node: NodeParts, store: any KeyValueStore, liveness: Liveness, leadership: Leadership,
        holders: KeyHolders, now: @escaping Now = { .now }
    ) {
        self.node = node
        self.store = store
        self.liveness = liveness
        self.leadership = leadership
        self.holders = holders
        self.now = now
    }

    /// What the leader is waiting for. Nil if another node is the leader or there is nothing to do.
    var wait: RevocationWait? { memory.withLock { $0.wait } }

    /// Resets the state, for example when another node is the leader.
    func rest() { memory.withLock { $0 = Memory() } }

    /// Returns true if a CA rotation must start.
    func reconcile() async throws -> Bool {
        let step = try step()
        memory.withLock { memory in
            if case .wait(let wait) = step { memory.wait = wait } else { memory.wait = nil }
        }
        switch step {
        case .nothing, .wait: return false
        case .forget(let peers):
            try await forget(peers)
            return false
        case .begin:
            let names = node.peers.removedHolders.values.map(\.name).sorted()
            node.log.notice(
                "rotating the CAs after a node removal",
                metadata: ["peers": "\(names.joined(separator: ", "))"])
            return true
        }
    }

    private func step() throws -> RevocationStep {
        let stored = node.peers.removedHolders
        guard !stored.isEmpty else {
            rest()
            return .nothing
        }
        let isSettled = leadership.isSettled && node.peers.leaving.isEmpty
        let now = now()
        let quiet = memory.withLock { memory -> Duration in
            let removed = Set(stored.keys)
            if !isSettled || memory.quietSince == nil || memory.removed != removed {
                memory.quietSince = now
            }
            memory.removed = removed
            return memory.quietSince.map { now - $0 } ?? .zero
        }
        var revocation = Revocation(
            removed: stored.map { peer, stored in
                RemovedHolder(peer: peer, authorities: Set(stored.authorities))
            }, trusted: try holders.trusted, quiet: quiet)
        revocation.isExchanging =
            node.peers.rotationRequest != nil
            || node.peers.rotation.map { $0.phase != .done } ?? false
        revocation.isOpen = holders.isOpen
        revocation.isSettled = isSettled
        return revocation.next(after: .seconds(node.configuration.exchangeAfterRemovalSeconds))
    }

    private func forget(_ peers: Set<PeerID>) async throws {
        let keys = node.state.keys
        for peer in peers {
            guard let found = try await store.get(keys.removedHolder(peer)) else { continue }
            let stored = try RecordCoding.decode(StoredRemovedHolder.self, from: found.value)
            // The node may have rejoined and been removed again.
            guard stored == node.peers.removedHolders[peer] else { continue }
            let result = try await store.txn(
                if: [.modRevision(key: found.key, equals: found.modRevision)],
                then: [.delete(key: found.key)])
            guard result.succeeded else { continue }
            node.log.notice(
                "CA keys held by a removed node are no longer trusted",
                metadata: ["peer": "\(stored.name)"])
            try await node.peers.wait(for: result.revision)
        }
    }

    /// Records which nodes hold keys, based on their reports.
    func noteHolders() async throws {
        var reported: [PeerID: Set<String>] = [:]
        for peer in node.peers.peers.keys {
            let seen = liveness.of(peer)
            let has =
                peer == node.own
                ? node.authorities.inventory : seen.isReachable ? seen.inventory : nil
            guard let has else { continue }
            reported[peer] = has.keys.union(has.nextKeys)
        }
        try await holders.take(reported)
    }

    // MARK: Status

    /// The removed nodes whose keys are still trusted, each with the status of the rotation.
    func removed() throws -> [StoreAuthorities.Removed] {
        guard !node.state.isExternal else { return [] }
        let known = try node.peers.rotation.map(KnownRotation.init)
        let running = known.flatMap { $0.phase == .done ? nil : $0.rotation.new }
        return node.peers.removedHolders.map { peer, stored in
            let isEnough =
                running.map { Set(stored.authorities).isDisjoint(with: [$0.node, $0.member]) }
                ?? true
            return StoreAuthorities.Removed(
                peer: peer, name: stored.name, removed: stored.removed,
                message: text(isRunning: running != nil, isEnough: isEnough))
        }.sorted { ($0.name, $0.peer) < ($1.name, $1.peer) }
    }

    private func text(isRunning: Bool, isEnough: Bool) -> String {
        if isRunning {
            return isEnough
                ? "a CA rotation is in progress"
                : "a CA rotation is in progress, but the removed node had already received the "
                    + "new CA keys, so a second rotation will start automatically to replace them"
        }
        if node.peers.rotationRequest != nil {
            return "a CA rotation was requested and is about to start"
        }
        guard holders.isOpen else {
            return
                "the CAs will be rotated automatically once all nodes are upgraded (see "
                + "glustercli cluster version)"
        }
        switch wait {
        case .members:
            return
                "the CAs will be rotated automatically once the etcd membership changes finish "
                + "(\(leadership.plan))"
        case .moment(let left):
            return "the CAs will be rotated automatically in \(max(1, left.components.seconds)) s"
        case .exchange, .olderPrograms, nil:
            return
                "the etcd leader will schedule a CA rotation automatically "
                + "(see glustercli cluster members)"
        }
    }
}
