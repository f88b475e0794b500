import BrickAPI
import FoundationEssentials
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import SwiftProtobuf
import Synchronization
import Testing
import Transaction

@testable import RESTControl

/// `POST /v1/volumes/{volume}/replacebrick`: a set of three on n7, n8 and n9; n10 is free.
@Suite struct ReplaceBrickTests {
    private static let path = "/v1/volumes/gv0/replacebrick"

    private static func body(_ more: String = "", old: String = "n9", new: String = "n10") -> String
    {
        #"{"src-peerid":"\#(old)","src-brickpath":"/bricks/gv0","dst-peerid":"\#(new)","#
            + #""dst-brickpath":"/bricks/new"\#(more.isEmpty ? "" : "," + more)}"#
    }

    @Test func commitsANewGenerationAndDeletesTheOldOne() async throws {
        let nodes = SetOfThree.Nodes()
        try await SetOfThree.with(steps: nodes) { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 10])
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            // GD2 responds with the volume as it was before the change.
            let bricks = try answer.value(VolumeInfo.self).subvols[0].bricks
            #expect(bricks.map(\.path) == ["/bricks/gv0", "/bricks/gv0", "/bricks/new"])
            #expect(bricks[2].peerID == "\(SetOfThree.peer(10))")
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.generation == 2 && head.state == .started)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            #expect(volume.topology.bricks.map(\.index) == [0, 1, 2])
            let keys = try await rest.store.identity().keys
            let old = try await rest.store.list(prefix: keys.generation(head.id, 1)).values
            #expect(old.isEmpty)
            #expect(try await rest.store.list(prefix: keys.transactions).values.isEmpty)
            #expect(nodes.steps.withLock { $0 } == ["0 on 10", "1 on 9"])
        }
    }

    @Test func failedStepLeavesNothingBehind() async throws {
        let nodes = SetOfThree.Nodes(isBroken: true)
        try await SetOfThree.with(steps: nodes) { rest in
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            #expect(answer.status >= 400)
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.generation == 1)
            let keys = try await rest.store.identity().keys
            let new = try await rest.store.list(prefix: keys.generation(head.id, 2)).values
            #expect(new.isEmpty)
            #expect(try await rest.store.list(prefix: keys.transactions).values.isEmpty)
            #expect(nodes.steps.withLock { $0 } == ["0 on 10", "0 undone on 10"])
        }
    }

    @Test func aBrickThatDoesNotComeUpIsSaidAndStays() async throws {
        try await SetOfThree.with(convergence: .zero) { rest in
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            #expect(answer.status == 504)
            let text = try answer.error().errors[0].message
            #expect(text.contains("n9:/bricks/gv0 of volume gv0 was replaced by n10:/bricks/new"))
            #expect(text.contains("node n10 has not confirmed"))
            #expect(try await SetOfThree.head(rest).0.generation == 2)
        }
    }

    @Test func aFenceIsRecordedWithTheChangeAndShown() async throws {
        try await SetOfThree.with(unreachable: [9]) { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 10])
            let answer = try await rest.send(
                .post, Self.path, body: Self.body(#""fence":["n9"]"#))
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            let keys = try await rest.store.identity().keys
            let (head, _) = try await SetOfThree.head(rest)
            let stored = try #require(
                try await rest.store.get(keys.fence(SetOfThree.peer(9), head.id)))
            let fence = try RecordCoding.decode(StoredFence.self, from: stored.value)
            #expect(fence.generation == 2 && fence.name.description == "gv0")
            #expect(fence.by == "uid 0" && fence.sinceMs > 0)
            let peer = try await rest.send(.get, "/v1/peers/n9").value(PeerInfo.self)
            #expect(peer.fences?.map(\.volume) == ["gv0"])
            #expect(peer.fences?.first?.job == fence.job.description)
        }
    }

    private static let silentBrick = "n9 has been unreachable for 12 s (timed out)"

    @Test(
        arguments: [
            (body(), [9], 409, silentBrick), (body(old: "n8"), [9], 409, silentBrick),
            (body(#""fence":["n8"]"#), [9], 409, "n8 is reachable"),
            (body(#""fence":["n10"]"#), [], 409, "n10 has no brick"),
            (body(#""fence":["n11"]"#), [], 400, "cannot fence n11: it is not a node"),
            (body(old: "n1"), [], 404, "its bricks are n7:/bricks/gv0, n8:/bricks/gv0"),
            (body(new: "n8"), [], 400, "several bricks on the same node"),
            (body(new: "n11"), [], 400, "n11 is not a node"),
            (body(#""flags":{"x":true}"#), [], 400, "unknown flag x"),
            (
                #"{"src-peerid":"n9","src-brickpath":"/bricks/gv0"}"#, [], 400,
                "dst-peerid and dst-brick"
            ),
            ("{}", [], 400, "src-peerid is missing"),
            (body(#""fence":["n8","n9"]"#), [8, 9], 409, "may have the only current copy"),
            // No remaining brick has the data.
            (
                body(#""fence":["n7","n8"],"force":true"#), [7, 8], 409,
                "no other data brick in the replica set"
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
                let keys = try await rest.store.identity().keys
                #expect(try await rest.store.list(prefix: keys.jobs).values.isEmpty)
                #expect(try await SetOfThree.head(rest).0.generation == 1)
            }
        }
    }

    @Test(arguments: [
        (
            VolumeState.stopped, SubvolumeLayout.replicate(copies: 3, arbiter: false),
            "unless the volume is started"
        ),
        (.started, .distribute, "a distribute volume has no replicas"),
    ])
    func volumesThatCannotBeHealedAreRefused(
        state: VolumeState, layout: SubvolumeLayout, says: String
    ) async throws {
        try await SetOfThree.with(state: state, layout: layout) { rest in
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            #expect(answer.status == 409)
            #expect(try answer.error().errors[0].message.contains(says))
        }
    }

    @Test func olderProgramsAreInTheWay() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 1)
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            #expect(answer.status == 409)
            #expect(
                try answer.error().errors[0].message.contains(
                    "replace-brick requires store schema 2"))
        }
    }

    @Test func nodeThatCannotReachTheStoreBlocksTheReplacement() async throws {
        try await SetOfThree.with { rest in
            let keys = try await rest.store.identity().keys
            try await rest.put([.delete(key: keys.alive(SetOfThree.peer(8)))])
            let answer = try await rest.send(.post, Self.path, body: Self.body())
            #expect(answer.status == 409)
            #expect(try answer.error().errors[0].message.contains("n8 cannot reach the store"))
        }
    }

    @Test func dryRunReportsThePlannedChanges() async throws {
        try await SetOfThree.with(unreachable: [8, 9]) { rest in
            let before = await rest.store.revision
            let answer = try await rest.send(
                .post, Self.path + "?dry-run=true",
                body: Self.body(#""fence":["n8","n9"],"discard-data":true"#))
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            let plan = try answer.value(DryRunInfo.self)
            #expect(
                plan.changes.dropLast().map(\.object)
                    == ["brick/n10:/bricks/new", "brick/n9:/bricks/gv0", "peer/n8", "peer/n9"])
            #expect(plan.changes.last?.isLoss == true)
            #expect(plan.changes.dropLast().map(\.action) == [.prepare, .release, .fence, .fence])
            #expect(plan.notes.contains { $0.contains("do not start nodes n8, n9 until") })
            #expect(await rest.store.revision == before)
        }
    }

    @Test(arguments: [
        ("replacebrick", body()),
        ("resetbrick/start", #"{"brick":{"peerid":"n9","path":"/bricks/gv0"}}"#),
    ])
    func bricksStayWhileOthersAreEmptied(route: String, body: String) async throws {
        try await SetOfThree.with { rest in
            var (head, stored) = try await SetOfThree.head(rest)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            var task = VolumeTask(id: "a", command: "", startedMs: 0, for: volume.topology)
            task.leaving = [0]
            head.tasks = ["rebalance": task]
            stored.value = try RecordCoding.encode(head)
            try await rest.put([.put(key: stored.key, value: stored.value)])
            let answer = try await rest.send(.post, "/v1/volumes/gv0/\(route)", body: body)
            #expect(answer.status == 409)
            #expect(
                try answer.error().errors[0].message.contains("commit or stop the removal first"))
        }
    }

    @Test func sourceBrickCanBeCheckedWithoutADestination() async throws {
        let source = #"{"src-peerid":"n9","src-brickpath":"/bricks/gv0","src-only":true,"fence":"#
        try await SetOfThree.with(unreachable: [9]) { rest in
            let body = source + #"["n9"]}"#
            let plan = try await rest.send(.post, Self.path + "?dry-run=true", body: body)
            #expect(try plan.value(DryRunInfo.self).changes.map(\.action) == [.release, .fence])
            #expect(try await rest.send(.post, Self.path, body: body).status == 400)
        }
        try await SetOfThree.with(unreachable: [8, 9]) { rest in
            let plan = try await rest.send(
                .post, Self.path + "?dry-run=true", body: source + #"["n8","n9"]}"#)
            #expect(try plan.error().errors[0].message.contains("the only current copy"))
        }
    }

    @Test func theNewNodeDoesNotRepeatAFinishedRebalance() async throws {
        try await SetOfThree.with(convergence: .zero) { rest in
            var (head, stored) = try await SetOfThree.head(rest)
            let old = try #require(ClusterState(rest.mirror.view).volumes[head.id]).topology
            head.tasks = ["rebalance": VolumeTask(id: "a", command: "", startedMs: 0, for: old)]
            stored.value = try RecordCoding.encode(head)
            try await rest.put([.put(key: stored.key, value: stored.value)])
            _ = try await rest.send(.post, Self.path, body: Self.body())
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            #expect(volume.head.generation == 2)
            #expect(volume.head.tasks?["rebalance"]?.peers(of: volume.topology) == [])
            #expect(volume.head.tasks?["rebalance"]?.resetBy == "replace-brick")
        }
    }

    @Test func resetCanBeStoppedDuringABrickRemoval() async throws {
        try await SetOfThree.with { rest in
            var (head, stored) = try await SetOfThree.head(rest)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            var task = VolumeTask(id: "a", command: "", startedMs: 0, for: volume.topology)
            task.leaving = [0]
            (head.tasks, head.resetting) = (["rebalance": task], [2])
            stored.value = try RecordCoding.encode(head)
            try await rest.put([.put(key: stored.key, value: stored.value)])
            let answer = try await rest.send(
                .post, "/v1/volumes/gv0/resetbrick/stop?dry-run=true",
                body: #"{"brick":{"peerid":"n9","path":"/bricks/gv0"}}"#)
            #expect(answer.status == 200)
        }
    }
}
