import GD2Error
import GlusterModel
import StoreAPI
import StoreTesting
import Testing

@testable import StoreService

/// Joins that conflict with an existing node, and the errors that the administrator sees.
@Suite struct JoinConflictTests {
    private let first = Peer(
        id: PeerID(high: 1, low: 1), name: "h1", addresses: ["h1", "10.0.0.1"],
        clientAddresses: [])

    private func refusal(_ id: UInt64, _ name: String, _ address: String) -> String? {
        JoinAcceptance.conflict(PeerID(high: id, low: 1), name, [address], among: [first])?.message
    }

    @Test func acceptsANodeWithAUniqueIDNameAndAddress() {
        #expect(refusal(2, "h2", "10.0.0.2") == nil)
    }

    @Test func aCopyOfAPeerIsTheOthersId() throws {
        let output = try #require(refusal(1, "h4", "10.0.0.4"))
        #expect(output.contains("h4 has the same peer ID as h1 ("))
        #expect(output.contains("identity.json"))
    }

    /// The node's first join succeeded, but the response was lost.
    @Test func errorExplainsHowToRetryAnInterruptedJoin() throws {
        let output = try #require(refusal(1, "h1", "10.0.0.1"))
        #expect(output.contains("glustercli peer remove h1 --force"))
        #expect(output.contains("identity.json"))
    }

    @Test(arguments: [("h1", "10.0.0.9"), ("h9", "10.0.0.1")])
    func rejectsADuplicateNameOrAddress(name: String, address: String) throws {
        #expect(try #require(refusal(2, name, address)).contains("glustercli peer replace h1"))
    }

    @Test func aNodeWithVolumesCannotJoin() async throws {
        try await TestNode.with { test in
            let joins = Joins(node: test.node, store: test.store)
            try await joins.checkEmpty()
            try await test.write(test.keys.volumeHead(VolumeID(high: 1, low: 1)), ["schema": 1])
            let error = await #expect(throws: GD2Error.self) { try await joins.checkEmpty() }
            #expect(error?.message.contains("this node has 1 volume") == true)
        }
    }
}
