import BrickAPI
import GlusterModel
import HTTPTypes
import StoreAPI
import StoreMirror
import StoreTesting
import SwiftProtobuf
import Synchronization
import Testing

@testable import RESTControl

/// `POST /v1/volumes/{volume}/resetbrick`, and its `start` and `stop` routes.
@Suite struct ResetBrickTests {
    private static let path = "/v1/volumes/gv0/resetbrick"

    private static func body(_ host: String, _ more: String = "") -> String {
        #"{"brick":{"peerid":"\#(host)","path":"/bricks/gv0"}\#(more)}"#
    }

    /// Makes the node report its brick as offline.
    private static func stop(_ number: UInt64, _ rest: RESTFixture) async throws {
        let state = BrickState(
            report: BrickReport(index: Int(number) - 7, path: "/bricks/gv0", phase: .offline),
            fileSystem: "", mountOptions: "", capacityBytes: 0, usedBytes: 0, freeBytes: 0)
        let reply = Gd2_Brick_V1_VolumeStatusReply.with { $0.bricks = [.init(state)] }
        await rest.cluster.set(answer: try reply.serializedBytes(), of: SetOfThree.peer(number))
    }

    @Test func brickStaysStoppedUntilTheResetIsCommitted() async throws {
        let nodes = SetOfThree.Nodes()
        try await SetOfThree.with(steps: nodes) { rest in
            try await rest.write(schema: 3)
            async let stopped: Void = SetOfThree.report(rest, by: [7, 8, 9]) {
                $0.resetting != nil
            }
            let start = try await rest.send(
                .post, Self.path + "/start", body: Self.body("n9", #","force":true"#))
            try await stopped
            #expect(start.status == 200, "\(String(decoding: start.body, as: UTF8.self))")
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.resetting == [2] && head.generation == 1)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            #expect(volume.topology.bricks.map(volume.isUp) == [true, true, false])
            try await Self.stop(9, rest)
            async let started: Void = SetOfThree.report(rest, by: [7, 8, 9]) {
                $0.resetting == nil
            }
            let commit = try await rest.send(.post, Self.path, body: Self.body("n9"))
            try await started
            #expect(commit.status == 200, "\(String(decoding: commit.body, as: UTF8.self))")
            let (last, _) = try await SetOfThree.head(rest)
            #expect(last.resetting == nil && last.startRequests == head.startRequests + 1)
            #expect(nodes.steps.withLock { $0 } == ["0 on 9"])
        }
    }

    /// For example, the brick's disk turns out to have failed during the reset.
    @Test func replacingABrickClearsItsResetState() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            async let stopped: Void = SetOfThree.report(rest, by: [7, 8, 9]) {
                $0.resetting != nil
            }
            _ = try await rest.send(
                .post, Self.path + "/start", body: Self.body("n9", #","force":true"#))
            try await stopped
            async let replaced: Void = SetOfThree.report(rest, by: [7, 8, 10])
            let answer = try await rest.send(
                .post, "/v1/volumes/gv0/replacebrick",
                body: #"{"src-peerid":"n9","src-brickpath":"/bricks/gv0","dst-peerid":"n10","#
                    + #""dst-brickpath":"/bricks/new"}"#)
            try await replaced
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            #expect(try await SetOfThree.head(rest).0.resetting == nil)
        }
    }

    @Test(
        arguments: [
            ("/start", body("n10"), [], 404, "n10:/bricks/gv0 is not a brick"),
            ("/start", body("n9"), [8], 409, "with 1 brick online and 2 required"),
            ("/stop", body("n9"), [], 409, "n9:/bricks/gv0 is not being reset"),
            ("", body("n9"), [], 409, "it is online; stop it first"),
            ("", body("n9"), [9], 503, "n9"),
            (
                "", body("n9", #","new-brick":{"peerid":"n9","path":"/bricks/x"}"#), [], 400,
                "use glustercli volume replace-brick"
            ),
        ] as [(String, String, [UInt64], Int, String)])
    func whatIsNotPossibleIsRefusedAndChangesNothing(
        action: String, body: String, unreachable: [UInt64], status: Int, says: String
    ) async throws {
        for query in ["", "?dry-run=true"] {
            try await SetOfThree.with(unreachable: unreachable) { rest in
                try await rest.write(schema: 3)
                let (before, _) = try await SetOfThree.head(rest)
                let answer = try await rest.send(.post, Self.path + action + query, body: body)
                let text = String(decoding: answer.body, as: UTF8.self)
                #expect(answer.status == status && text.contains(says), "\(text)")
                #expect(try await SetOfThree.head(rest).0 == before)
            }
        }
    }
}
