import GlusterModel
import TestTiming
import Testing

@testable import StoreService

@Suite struct HeartbeatTests {
    /// Runs `body` once a heartbeat has confirmed a node's probe result.
    private func withPulse(_ body: @Sendable (TestNode, PeerID) async throws -> Void) async throws {
        try await TestNode.with { node in
            let peer = try await node.join("h2")
            try await node.synced()
            async let _ = node.liveness.heartbeats.run()
            for _ in 0..<3 { await node.liveness.refresh() }
            try await until {
                if node.liveness.heartbeats.confirmed(peer) != nil { return true }
                await node.liveness.refresh()
                node.others.heartbeat.continuation.yield()
                return false
            }
            try await body(node, peer)
        }
    }

    @Test func heartbeatsReplaceProbesUntilSomethingChanges() async throws {
        try await withPulse { node, peer in
            let probes = node.others.probes
            await node.liveness.refresh()
            #expect(node.others.probes == probes)
            node.liveness.memberEnds(peer)
            await node.liveness.refresh()
            #expect(node.others.probes == probes + 1)
        }
    }

    @Test func missedHeartbeatTriggersAProbe() async throws {
        try await withPulse { node, peer in
            node.others.crash(peer)
            for _ in 0..<2 {
                node.time.advance(by: Limits.heartbeatLate)
                await node.liveness.refresh()
            }
            #expect(!node.liveness.of(peer).isReachable)
        }
    }

    @Test(arguments: [true, false]) func changedHeartbeatTriggersAProbe(isClock: Bool) async throws
    {
        try await withPulse { node, peer in
            node.others.answer(peer) { if isClock { $0.clockNs = 1 } else { $0.memberID = 7 } }
            node.others.heartbeat.continuation.yield()
            try await until { node.liveness.heartbeats.confirmed(peer) == nil }
            await node.liveness.refresh()
            let seen = node.liveness.of(peer)
            #expect(isClock ? seen.clockSkew < .seconds(-60) : seen.member == 7)
        }
    }
}
