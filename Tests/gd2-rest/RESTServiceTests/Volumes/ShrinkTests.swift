import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Testing

@testable import RESTControl

/// `POST /v1/volumes/{volume}/shrink`.
@Suite struct ShrinkTests {
    private static let path = "/v1/volumes/gv0/shrink"

    private static func body(_ hosts: [String], _ more: String = "") -> String {
        let bricks = hosts.map { #"{"peerid":"\#($0)","path":"/bricks/gv0"}"# }
        return #"{"bricks":[\#(bricks.joined(separator: ","))]\#(more)}"#
    }

    @Test func reducesTheReplicaCountWithoutReusingIndices() async throws {
        let nodes = SetOfThree.Nodes()
        try await SetOfThree.with(steps: nodes) { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 9])
            let answer = try await rest.send(
                .post, Self.path, body: Self.body(["n9"], #","replica":2,"force":true"#))
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            #expect(try answer.value(VolumeInfo.self).subvols.map(\.bricks.count) == [2])
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.generation == 2 && head.bricksCount == 2)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            #expect(volume.topology.bricks.map(\.index) == [0, 1] && volume.nextIndex == 3)
        }
    }

    @Test(
        arguments: [
            (body([]), [], 400, "specify the bricks to remove"),
            (body(["n7", "n7"]), [], 400, "/bricks/gv0 is listed more than once"),
            (body(["n7"]), [], 400, "you listed only 1 of the 3 bricks in replica set 1"),
            (body(["n7", "n8", "n9"]), [], 400, "would have no bricks"),
            (body(["n10"], #","replica":2"#), [], 404, "n10:/bricks/gv0 is not a brick"),
            (
                body(["n7"], #","replica":2,"force":true"#), [8], 409,
                "n8:/bricks/gv0 is offline, and the bricks that remain in replica set 1"
            ),
        ] as [(String, [UInt64], Int, String)])
    func whatIsNotPossibleIsRefusedAndChangesNothing(
        body: String, unreachable: [UInt64], status: Int, says: String
    ) async throws {
        for query in ["", "?dry-run=true"] {
            try await SetOfThree.with(unreachable: unreachable) { rest in
                let answer = try await rest.send(.post, Self.path + query, body: body)
                let text = String(decoding: answer.body, as: UTF8.self)
                #expect(answer.status == status && text.contains(says), "\(text)")
                #expect(try await SetOfThree.head(rest).0.generation == 1)
            }
        }
    }
}
