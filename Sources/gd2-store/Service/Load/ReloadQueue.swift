import EventLoops
import GlusterModel
import Synchronization

/// Lets nodes reload the store one after another. If hundreds listed all keys at once, their reads
/// would time out, and each node would start again.
final class ReloadQueue: Sendable {
    private let clock: ServiceClock
    private let isOverloaded: @Sendable () -> Bool
    private let turns = Batcher<PeerID, Void>(sizeMax: 1)
    private let admitted = Mutex<[PeerID: Duration]>([:])
    /// When each node's watch was last refused.
    private let refused = Mutex<[PeerID: Duration]>([:])

    init(clock: ServiceClock = .system, isOverloaded: @escaping @Sendable () -> Bool) {
        self.clock = clock
        self.isOverloaded = isOverloaded
    }

    /// Returns true when `peer` may reload. One turn covers all of its programs.
    ///
    /// The first request returns false at once. A node counts its view as current until a watch
    /// fails to open, and must not do so while it waits.
    func admit(_ peer: PeerID) async throws -> Bool {
        guard !hasTurn(peer) else { return true }
        let now = clock.now()
        let last = refused.withLock { $0.updateValue(now, forKey: peer) }
        guard let last, now - last < Limits.reloadRetry else { return false }
        defer { refused.withLock { $0[peer] = nil } }
        try await turns.submit(peer) { _ in
            guard !hasTurn(peer) else { return }
            try await clock.sleep(isOverloaded() ? Limits.busyReloadEvery : Limits.reloadEvery)
            admitted.withLock { $0[peer] = clock.now() }
        }
        return true
    }

    private func hasTurn(_ peer: PeerID) -> Bool {
        let oldest = clock.now() - Limits.reloadTurn
        return admitted.withLock { admitted in
            admitted = admitted.filter { $0.value > oldest }
            return admitted[peer] != nil
        }
    }
}
