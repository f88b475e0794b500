import BrickAPI
import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI
import SwiftProtobuf
import Testing

@testable import RESTControl

/// Queries that a feature sends to other nodes.
@Suite struct NodeCallsTests {
    private static let query = NodeQuery<[String: Int], [String]>("demo.names")
    private static let near = PeerID(high: 7, low: 7)
    private static let far = PeerID(high: 8, low: 8)

    private static func answers(
        _ body: (RESTFixture) async throws -> Void
    ) async throws -> [PeerID: Result<[String], GD2Error>] {
        var answers: [PeerID: Result<[String], GD2Error>] = [:]
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2", number: 7)
            try await rest.addPeer("n3", number: 8)
            try await body(rest)
            answers = await rest.nodes.query(query, ["limit": 2], on: [near, far])
        }
        return answers
    }

    private static func reply(_ json: String) throws -> [UInt8] {
        try Gd2_Brick_V1_AskReply.with { $0.answer = Data(json.utf8) }.serializedBytes()
    }

    @Test func oneNodesFailureDoesNotAffectOtherResults() async throws {
        let failure = Gd2_Brick_V1_AskReply(GD2Error(.notFound, "no such volume"))
        let answers = try await Self.answers { rest in
            await rest.cluster.set(answer: try Self.reply(#"["a","b"]"#), of: Self.near)
            await rest.cluster.set(answer: try failure.serializedBytes(), of: Self.far)
        }
        #expect(answers[Self.near] == .success(["a", "b"]))
        #expect(answers[Self.far] == .failure(GD2Error(.notFound, "no such volume")))
    }

    @Test func errorsNameOutdatedDaemons() async throws {
        let unknown = Gd2_Brick_V1_AskReply.with { $0.unknown = true }
        let answers = try await Self.answers { rest in
            await rest.cluster.set(answer: try unknown.serializedBytes(), of: Self.near)
            // gd2-store returns this error for any unknown method.
            await rest.cluster.set(
                failure: GD2Error(.notAllowed, "no other node may call Ask"), of: Self.far)
        }
        #expect(
            answers[Self.near]
                == .failure(
                    GD2Error(
                        .conflict,
                        "gd2-brickd on n2 does not support demo.names requests; "
                            + "upgrade gd2 on that node")))
        #expect(
            answers[Self.far]
                == .failure(
                    GD2Error(
                        .conflict,
                        "gd2-store on n3 does not support demo.names requests; "
                            + "upgrade gd2 on that node")))
    }

    @Test func errorNamesAGd2BrickdThatPredatesTheMethod() async throws {
        let answers = try await Self.answers { rest in
            await rest.cluster.set(
                failure: GD2Error(
                    .notAllowed, "too old", fields: [BrickMethod.olderProgramField: "gd2-brickd"]),
                of: Self.near)
        }
        #expect(
            answers[Self.near]
                == .failure(
                    GD2Error(
                        .conflict,
                        "gd2-brickd on n2 does not support demo.names requests; "
                            + "upgrade gd2 on that node")))
    }

    @Test func skipsANodeThatIsKnownToBeUnreachable() async throws {
        let answers = try await Self.answers { rest in
            await rest.cluster.set(answer: try Self.reply("[]"), of: Self.near)
            await rest.cluster.setSilent(Self.far)
            await rest.cluster.set(
                states: [
                    PeerState(
                        peer: Self.far, isReachable: false, role: .voter, seenAgo: .seconds(9))
                ])
        }
        #expect(answers[Self.near] == .success([]))
        #expect(
            answers[Self.far]
                == .failure(
                    GD2Error(
                        .unavailable, "node n3 is unreachable; see glustercli peer status")))
    }

    @Test func anUndecodableResponseIsAnError() async throws {
        let answers = try await Self.answers { rest in
            await rest.cluster.set(answer: try Self.reply(#"{"a":1}"#), of: Self.near)
            await rest.cluster.set(answer: [0xff], of: Self.far)
        }
        for peer in [Self.near, Self.far] {
            guard case .failure(let error) = answers[peer] else {
                Issue.record("\(peer) gave an answer")
                continue
            }
            #expect(error.code == .internal)
        }
    }
}
