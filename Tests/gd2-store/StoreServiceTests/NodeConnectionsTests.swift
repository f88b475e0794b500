import Foundation
import GRPCCore
import GlusterModel
import Membership
import StoreTesting
import TemporaryFolder
import Testing

@testable import StoreService

@Suite struct NodeConnectionsTests {
    /// Runs `body` with a node that has two addresses and accepts connections on neither.
    private func with(_ body: (NodeConnections, Peer) async throws -> Void) async throws {
        try await TemporaryFolder.with { directory in
            let certificates = ClusterCertificates(
                stateDirectory: directory, cluster: ClusterID(high: 1, low: 1))
            _ = try certificates.prepare(
                peer: PeerID(high: 2, low: 2), hosts: ["h1"], isFounding: true, now: Date())
            let connections = NodeConnections(
                certificates: certificates, pace: { ClusterPace(peers: 2) }, back: { _ in nil },
                isOffline: { _ in true })
            var peer = Peer(
                id: PeerID(high: 3, low: 3), name: "h2", addresses: ["127.0.0.1", "127.0.0.2"],
                clientAddresses: [])
            peer.nodePort = 1
            async let _ = connections.run()
            // A call without waitForReady returns once the client has tried to connect.
            _ = try? await connections.node(peer).probe(.init())
            try await body(connections, peer)
        }
    }

    @Test(arguments: [true, false])
    func callMovesToTheReplacementConnection(isWaiting: Bool) async throws {
        try await with { connections, peer in
            var hosts: [String?] = []
            try await connections.call(peer, within: .untilTheTestEnds) { node, options in
                hosts.append(connections.address(of: peer.id)?.host)
                guard hosts.count == 1 else { return }
                if !isWaiting { connections.failed(peer.id) }
                let call = Task.immediate { try await node.probe(.init(), options: options) }
                if isWaiting { connections.failed(peer.id) }
                _ = try await call.value
            }
            #expect(hosts == ["127.0.0.1", "127.0.0.2"])
        }
    }

    @Test func aCallThatMayHaveBeenSentIsNotRepeated() async throws {
        try await with { connections, peer in
            var attempts = 0
            await #expect(throws: RPCError.self) {
                try await connections.call(peer, within: .untilTheTestEnds) { _, _ in
                    attempts += 1
                    guard attempts == 1 else { return }
                    connections.failed(peer.id)
                    throw RPCError(code: .unavailable, message: "Stream unexpectedly closed.")
                }
            }
            #expect(attempts == 1)
        }
    }

    @Test func offlineNodeIsDialedOnlyWhileItIsCalled() async throws {
        try await with { connections, peer in
            for _ in 0..<3 {
                _ = try connections.client(of: peer)
                connections.closeOffline()
                #expect(connections.address(of: peer.id) != nil)
            }
            connections.closeOffline()
            #expect(connections.address(of: peer.id) == nil)
        }
    }
}
