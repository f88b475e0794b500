import EventLoops
import Feature
import GlusterModel
import StoreAPI
import StoreMirror
import Synchronization

extension NodeBricks {
    /// Runs `call`, which needs its own timeout, for all `peers`. Many peers take turns, unless
    /// `isSimultaneous` is set. The result omits a peer whose turn did not come in time.
    func fanOut<Value: Sendable>(
        to peers: Set<PeerID>, isSimultaneous: Bool = false,
        _ call: @escaping @Sendable (PeerID) async -> Value
    ) async -> [PeerID: Value] {
        let takesTurns = !isSimultaneous && peers.count > Limits.nodesAtOnce
        let (clock, slots) = (local.clock, local.nodeCalls)
        let end = clock.now() + Limits.fanOutTime
        let atOnce = takesTurns ? Limits.nodesAtOnce : peers.count
        // In a fixed order, concurrent queries share the connections that gd2-store opens.
        let found = await peers.sorted().gather(atOnce: atOnce) { peer -> [(PeerID, Value)] in
            guard takesTurns, !isOwn(peer) else { return [(peer, await call(peer))] }
            guard clock.now() < end, !Task.isCancelled, await slots.take(until: end, on: clock)
            else {
                if !Task.isCancelled { slots.skipped.add(1, ordering: .relaxed) }
                return []
            }
            defer { slots.release() }
            return [(peer, await call(peer))]
        }
        return Dictionary(found) { first, _ in first }
    }

    /// Returns the probe results that decide which of `peers` to call. A peer without a result may
    /// be reachable.
    func probes(of peers: Set<PeerID>) async -> [PeerID: PeerState] {
        let others = peers.filter { !isOwn($0) }
        guard !others.isEmpty else { return [:] }
        let view = local.mirror.view
        let usesCheckIns = view.freshness == .current && view.isWideCluster
        let offline: Set<PeerID> = usesCheckIns ? others.filter { !view.isAlive($0) } : []
        // gd2-store lists all nodes, which costs more than the call that it could save.
        if usesCheckIns, offline.isEmpty { return [:] }
        let probed: [PeerID: PeerState]? = await local.answer(within: local.waits.probes) {
            await local.peers()
        }
        if let probed { return probed }
        var states: [PeerID: PeerState] = [:]
        for peer in offline {
            states[peer] = PeerState(
                peer: peer, isReachable: false, role: .client, seenAgo: Limits.unreachableAfter)
        }
        return states
    }
}
