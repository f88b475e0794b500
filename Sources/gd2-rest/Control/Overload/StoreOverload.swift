import EventLoops
import GlusterModel
import Membership
import StoreAPI
import StoreMirror
import Synchronization

/// Follows the marks that overloaded voters put in their check-ins. Reads only changed keys.
final class StoreOverload: Sendable {
    struct Status: Sendable {
        /// The overloaded voters. Empty if the view is stale.
        var voters: Set<PeerID> = []
        /// False if only one voter has been slow for long. Its disk or CPU is then the cause.
        var refusesChanges = false
        /// True during an overload and shortly afterwards, when a missing check-in proves nothing.
        var holdsFailover = false
        /// The nodes whose check-ins have expired during the hold.
        var presumedAlive: Set<PeerID> = []
    }

    private struct State {
        var number: UInt64?
        var alive: Set<PeerID> = []
        var marked: Set<PeerID> = []
        var expired: Set<PeerID> = []
        var markedAt: Duration?
        /// When the current hold began.
        var since: Duration?

        mutating func read(_ view: MirrorView, below prefix: String) {
            var changed: [String]? = number.flatMap { view.keysChanged(since: $0) }
            if changed == nil {
                let known: [String] = alive.map { prefix + $0.description }
                changed = known + view.values.below(prefix).map { $0.key }
            }
            number = view.number
            for key in changed ?? [] where key.utf8.starts(with: prefix.utf8) {
                guard let peer = PeerID(String(key.dropFirst(prefix.count))) else { continue }
                marked.remove(peer)
                if let stored = view.values[key] {
                    alive.insert(peer)
                    expired.remove(peer)
                    if StoredCheckIn.isOverloaded(stored.value) { marked.insert(peer) }
                } else if alive.remove(peer) != nil {
                    expired.insert(peer)
                }
            }
        }

        /// Extends the hold or ends it.
        mutating func advance(to now: Duration) {
            if !marked.isEmpty { (markedAt, since) = (now, since ?? now) }
            if let markedAt, now - markedAt < Limits.overloadGrace { return }
            (markedAt, since) = (nil, nil)
            expired = []
        }
    }

    private let mirror: StoreMirror
    private let clock: ServiceClock
    private let state = Mutex(State())

    init(mirror: StoreMirror, clock: ServiceClock) {
        self.mirror = mirror
        self.clock = clock
    }

    /// Call this after each change of the mirror too, so that a short overload is not missed.
    @discardableResult
    func refresh() -> Status {
        let now = clock.now()
        return state.withLock { state -> Status in
            let view = mirror.view
            guard let identity = view.identity else { return Status() }
            state.advance(to: now)
            if state.number != view.number {
                state.read(view, below: identity.keys.alive)
                state.advance(to: now)
            }
            guard let since = state.since else { return Status() }
            let voters = view.freshness == .current ? state.marked : []
            let holds = now - since < Limits.overloadHoldMax
            return Status(
                voters: voters,
                refusesChanges: voters.count > (now - since < Limits.oneSlowVoter ? 0 : 1),
                holdsFailover: holds, presumedAlive: holds ? state.expired : [])
        }
    }
}

extension MirrorView {
    var isLargeCluster: Bool { ClusterPace(peers: nodesCount).isLarge }

    /// True if the cluster has too many nodes to call them all at once.
    var isWideCluster: Bool { nodesCount > Limits.nodesAtOnce }

    private var nodesCount: Int { identity.map { values.count(below: $0.keys.peers) } ?? 0 }
}
