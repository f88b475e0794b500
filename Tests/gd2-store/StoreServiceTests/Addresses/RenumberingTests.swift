import GD2Error
import GlusterModel
import Synchronization
import Testing

@testable import StoreService

@Suite struct RenumberingTests {
    /// Three voters that have moved to 10.0.1.0/24. h2 has the newest database.
    private final class Moved: Sendable {
        let changes = Mutex<[String]>([])

        func run(
            _ given: [String: String] = ["h2": "10.0.1.2", "h3": "10.0.1.3"],
            isDryRun: Bool = false,
            _ edit: @escaping @Sendable (inout RenumberedNode.Report) -> Void = { _ in }
        ) async throws {
            try await TestNode.with { node in
                let voters = [node.own, try await node.join("h2"), try await node.join("h3")]
                try await node.synced()
                let peers = node.node.peers
                let renumbering = Renumbering(peers: peers, isExternal: false) { step, id, place in
                    let name = peers.name(of: id)
                    guard place.host == "10.0.1.\(name.dropFirst())" else {
                        throw GD2Error(.unavailable, "no route")
                    }
                    if case .save = step { self.changes.withLock { $0.append("save") } }
                    if step == .recover(isDryRun: false) {
                        self.changes.withLock { $0.append(name) }
                    }
                    var report = RenumberedNode.Report(
                        address: place.host, hasMoved: true, hasStore: false, epoch: 1,
                        voters: voters, revision: name == "h2" ? 9 : 7)
                    edit(&report)
                    return report
                }
                _ = try await renumbering.run(given, own: "10.0.1.1", isDryRun: isDryRun)
            }
        }

        var log: [String] { changes.withLock { $0 } }
    }

    @Test func recoversOnTheNewestVoter() async throws {
        let moved = Moved()
        try await moved.run(isDryRun: true)
        #expect(moved.log.isEmpty)
        try await moved.run()
        #expect(moved.log == ["save", "save", "save", "h2"])
    }

    @Test func repetitionDoesNotRecoverAgain() async throws {
        let moved = Moved()
        try await moved.run { $0.hasStore = $0.address == "10.0.1.2" }
        try await moved.run { $0.epoch = $0.address == "10.0.1.2" ? 2 : 1 }
        #expect(Set(moved.log) == ["save"])
    }

    @Test func refusesIfAVoterIsMissingOrMostHaveNotMoved() async {
        let moved = Moved()
        await #expect(throws: GD2Error.self) { try await moved.run(["h3": "10.0.1.3"]) }
        await #expect(throws: GD2Error.self) {
            try await moved.run { $0.hasMoved = $0.address == "10.0.1.2" }
        }
        #expect(Set(moved.log) == ["save"])
    }

    @Test func bootConditionsAreNotRegistered() {
        var generator = SystemRandomNumberGenerator()
        let id = PeerID(using: &generator)
        func peer(_ name: String, _ addresses: String...) -> Peer {
            Peer(id: id, name: name, addresses: addresses, clientAddresses: [])
        }
        var known = peer("h1", "10.0.0.1", "172.17.0.1")
        known.interfaces = known.addresses
        for name in ["localhost.localdomain", "h2"] {
            let booting = peer(name, "127.0.0.1")
            #expect(booting.settled(over: known, hasNetwork: false, taken: ["h2"]) == known)
        }
        #expect(!peer("h1", "172.17.0.1").supersedes(known))
        #expect(known.supersedes(peer("h1", "172.17.0.1")))
        known.replace(addresses: ["10.0.0.1"], with: "10.0.1.1", clientPort: 1)
        #expect(known.clientAddresses == ["10.0.1.1:1", "172.17.0.1:1"])
    }
}
