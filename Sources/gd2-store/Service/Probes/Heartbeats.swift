import EventLoops
import FoundationEssentials
import GRPCCore
import GlusterModel
import SwiftProtobuf
import Synchronization

/// Streams on which other nodes repeat their probe response every second. A stream message is much
/// cheaper than a call.
///
/// A heartbeat only confirms the last probe. If it differs or is late, or this node's
/// ``ChangeSignal`` counter has changed, the peer is probed again.
final class Heartbeats: Sendable {
    /// A probe and its response.
    struct Probe: Sendable {
        var peer: Peer
        var request: Gd2_Node_V1_ProbeRequest
        var reply: Gd2_Node_V1_ProbeReply
        /// How far the peer's clock was ahead.
        var skewSeconds: Double
        /// This node's ``ChangeSignal`` counter before the probe.
        var changes: Int
        var lastSeen: ContinuousClock.Instant

        func isConfirmed(by heartbeat: Gd2_Node_V1_ProbeReply) -> Bool {
            let skew = Double(heartbeat.clockNs) / 1e9 - Date().timeIntervalSince1970
            var heartbeat = heartbeat
            heartbeat.clockNs = reply.clockNs
            return heartbeat == reply && abs(skew - skewSeconds) < Limits.heartbeatDrift.seconds
        }
    }

    private struct State {
        var followed: Set<PeerID> = []
        var confirmed: [PeerID: Probe] = [:]
        /// The run IDs of daemons whose version does not support heartbeats.
        var oldRuns: [PeerID: String] = [:]
    }

    private let nodes: any NodeCalls
    private let changes: ChangeSignal
    private let now: Now
    private let state = Mutex(State())
    /// At most one for each peer.
    private let starts = AsyncStream.makeStream(of: Probe.self)

    init(nodes: any NodeCalls, changes: ChangeSignal, now: @escaping Now) {
        self.nodes = nodes
        self.changes = changes
        self.now = now
    }

    func run() async {
        await withDiscardingTaskGroup { group in
            for await probe in starts.stream {
                group.addTask { await onEventLoop { await self.listen(after: probe) } }
            }
        }
    }

    /// The last probe of `peer`, if a heartbeat has just confirmed it.
    func confirmed(_ peer: PeerID) -> Probe? {
        guard let probe = state.withLock({ $0.confirmed[peer] }), probe.changes == changes.number,
            now() - probe.lastSeen < Limits.heartbeatLate
        else { return nil }
        return probe
    }

    func follow(_ probe: Probe) {
        let peer = probe.peer.id
        let isNew = state.withLock {
            $0.oldRuns[peer] != probe.reply.run && $0.followed.insert(peer).inserted
        }
        if isNew { starts.continuation.yield(probe) }
    }

    private func listen(after probe: Probe) async {
        let peer = probe.peer.id
        var oldRun: String?
        do {
            try await nodes.heartbeats(of: probe.peer, probe.request) { [self] heartbeat in
                guard probe.changes == changes.number, probe.isConfirmed(by: heartbeat) else {
                    return false
                }
                var probe = probe
                probe.lastSeen = now()
                state.withLock { $0.confirmed[peer] = probe }
                return true
            }
        } catch {
            // The next probe reports any other failure.
            if (error as? RPCError)?.code == .unimplemented { oldRun = probe.reply.run }
        }
        state.withLock { state in
            state.confirmed[peer] = nil
            state.oldRuns[peer] = oldRun
            state.followed.remove(peer)
        }
    }
}
