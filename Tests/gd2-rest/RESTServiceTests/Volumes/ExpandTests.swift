import FoundationEssentials
import GlusterModel
import HTTPTypes
import Placement
import RESTAPI
import StoreAPI
import StoreMirror
import StoreTesting
import Synchronization
import Testing

@testable import RESTControl

/// `POST /v1/volumes/{volume}/expand`.
@Suite struct ExpandTests {
    private static let path = "/v1/volumes/gv0/expand"

    /// Returns a request body with a new brick on each of `hosts`.
    private static func body(_ hosts: [String], _ more: String = "") -> String {
        let bricks = hosts.enumerated().map { number, host in
            #"{"peerid":"\#(host)","path":"/bricks/new\#(number)"}"#
        }
        return #"{"bricks":[\#(bricks.joined(separator: ","))]\#(more)}"#
    }

    private static let three = ["n10", "n7", "n8"]

    @Test func newBricksFormTheNextSet() async throws {
        let nodes = SetOfThree.Nodes()
        try await SetOfThree.with(steps: nodes) { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 9, 10])
            let answer = try await rest.send(
                .post, Self.path, body: Self.body(Self.three, #","replica":3"#))
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            let info = try answer.value(VolumeInfo.self)
            #expect(info.type == .distributedReplicate)
            #expect(info.subvols.map(\.bricks.count) == [3, 3])
            #expect(await rest.cluster.rootLayouts == Set([7, 8, 9].map(SetOfThree.peer)))
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.generation == 2 && head.bricksCount == 6 && head.state == .started)
            let volume = try #require(ClusterState(rest.mirror.view).volumes[head.id])
            #expect(volume.topology.bricks.map(\.index) == Array(0..<6))
            let keys = try await rest.store.identity().keys
            let old = try await rest.store.list(prefix: keys.generation(head.id, 1)).values
            #expect(old.isEmpty)
            #expect(
                nodes.steps.withLock { $0.map { $0.suffix(5) }.sorted() }
                    == [" on 7", " on 8", "on 10"])
        }
    }

    @Test(
        arguments: [
            (2, 3, false, [[0, 1, 4], [2, 3, 5]]), (2, 4, false, [[0, 1, 4, 5], [2, 3, 6, 7]]),
            (2, 3, true, [[0, 1, 4], [2, 3, 5]]), (1, 2, false, [[0, 2], [1, 3]]),
            (1, 3, true, [[0, 2, 3], [1, 4, 5]]),
        ])
    func addsReplicasToEachSet(
        old: Int, new: Int, hasArbiter: Bool, indices: [[Int]]
    ) throws {
        var generator = SystemRandomNumberGenerator()
        let bricks = try (0..<old * 2).map { number in
            Brick(
                id: BrickID(using: &generator), peer: SetOfThree.peer(UInt64(number)),
                path: try BrickPath(validating: "/bricks/gv0"), index: number)
        }
        let layout: SubvolumeLayout =
            old == 1 ? .distribute : .replicate(copies: old, arbiter: false)
        let known = Topology(layout: layout, bricks: old == 1 ? Array(bricks.prefix(2)) : bricks)
        let places = try (0..<(new - old) * 2).map { number in
            VolumeSpec.RequestedBrick(
                peer: SetOfThree.peer(UInt64(100 + number)),
                path: try BrickPath(validating: "/bricks/new"))
        }
        let expansion = try Expansion(
            of: known, from: known.bricks.count, by: places,
            layout: .replicate(copies: hasArbiter ? 2 : new, arbiter: hasArbiter), force: false,
            using: &generator)
        #expect(expansion.topology.subvolumes.map { $0.map(\.index) } == indices)
        let arbiters = expansion.topology.bricks.filter(\.isArbiter).map(\.index)
        #expect(arbiters == (hasArbiter ? indices.compactMap(\.last) : []))
    }

    @Test func addsAFourthReplicaToASetOfThree() async throws {
        try await SetOfThree.with { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 9, 10])
            let answer = try await rest.send(
                .post, Self.path, body: Self.body(["n10"], #","replica":4"#))
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            #expect(try answer.value(VolumeInfo.self).subvols.map(\.bricks.count) == [4])
        }
    }

    /// The new bricks start when the volume is started.
    @Test func aStoppedVolumeCanBeExpanded() async throws {
        try await SetOfThree.with(state: .stopped, layout: .distribute) { rest in
            async let reported: Void = SetOfThree.report(rest, by: [7, 8, 9, 10])
            let answer = try await rest.send(.post, Self.path, body: Self.body(["n10"]))
            try await reported
            #expect(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.bricksCount == 4 && head.state == .stopped)
        }
    }

    @Test func failedStepLeavesNothingBehind() async throws {
        try await SetOfThree.with(steps: SetOfThree.Nodes(isBroken: true)) { rest in
            let answer = try await rest.send(.post, Self.path, body: Self.body(Self.three))
            #expect(answer.status >= 400)
            let (head, _) = try await SetOfThree.head(rest)
            #expect(head.generation == 1 && head.bricksCount == 3)
            let keys = try await rest.store.identity().keys
            let new = try await rest.store.list(prefix: keys.generation(head.id, 2)).values
            #expect(new.isEmpty)
        }
    }

    @Test(
        arguments: [
            (body([]), [], 400, "specify bricks as HOST:/PATH"), ("{}", [], 400, "at least one"),
            (body(["n10"]), [], 400, "multiple of 3, got 1; specify 3"),
            (body(["n10", "n7", "n7"]), [], 400, "set 2 has several bricks on the same node"),
            (body(three, #","replica":2"#), [], 400, "already has 3 replicas"),
            (body(three, #","distribute":2"#), [], 400, "list the new bricks"),
            (body(["n10", "n7", "n12"]), [], 400, "n12 is not a node"),
            (body(three, #","flags":{"x":true}"#), [], 400, "unknown flag x"),
            (
                #"{"bricks":[{"peerid":"n7","path":"/bricks/gv0/a"},"#
                    + #"{"peerid":"n8","path":"/b"},{"peerid":"n10","path":"/b"}]}"#,
                [], 400, "overlap"
            ),
            // n9 would still serve the old topology.
            (body(three), [9], 409, "n9 has been unreachable for 12 s (timed out)"),
            (body(three), [10], 503, "n10 (timed out) is unreachable"),
        ] as [(String, [UInt64], Int, String)])
    func whatIsNotPossibleIsRefusedAndChangesNothing(
        body: String, unreachable: [UInt64], status: Int, says: String
    ) async throws {
        for query in ["", "?dry-run=true"] {
            try await SetOfThree.with(unreachable: unreachable) { rest in
                let answer = try await rest.send(.post, Self.path + query, body: body)
                let text = String(decoding: answer.body, as: UTF8.self)
                #expect(answer.status == status && text.contains(says), "\(text)")
                #expect(text.contains("cannot expand volume gv0") || status == 400, "\(text)")
                let keys = try await rest.store.identity().keys
                #expect(try await rest.store.list(prefix: keys.jobs).values.isEmpty)
                #expect(try await SetOfThree.head(rest).0.generation == 1)
            }
        }
    }

    @Test func aDryRunNamesTheNewBricks() async throws {
        try await SetOfThree.with(layout: .distribute) { rest in
            let answer = try await rest.send(
                .post, Self.path + "?dry-run=true", body: Self.body(["n10", "n10"]))
            let plan = try answer.value(DryRunInfo.self)
            #expect(
                plan.changes.map(\.object) == ["brick/n10:/bricks/new0", "brick/n10:/bricks/new1"])
            #expect(
                plan.notes.contains { $0.contains("on n10 were not checked") })
            #expect(try await SetOfThree.head(rest).0.generation == 1)
        }
    }

    @Test(arguments: [("", 409), (#","force":true"#, 200)])
    func moreCopiesNeedAllBricksOnline(more: String, status: Int) async throws {
        try await SetOfThree.with { rest in
            // The node is reachable, but reports no running brick.
            await rest.cluster.set(answer: [], of: SetOfThree.peer(9))
            let answer = try await rest.send(
                .post, Self.path + "?dry-run=true",
                body: Self.body(["n10"], #","replica":4"# + more))
            let text = String(decoding: answer.body, as: UTF8.self)
            #expect(answer.status == status, "\(text)")
            #expect(text.contains("n9:/bricks/gv0 is offline") == (status == 409))
        }
    }

    @Test func fenceDoesNotBypassTheOnlineReplicaCheck() async throws {
        try await SetOfThree.with(unreachable: [7, 8, 9]) { rest in
            let answer = try await rest.send(
                .post, Self.path + "?dry-run=true",
                body: Self.body(["n10"], #","replica":4,"fence":["n7","n8","n9"]"#))
            #expect(try answer.error().errors[0].message.contains("n7:/bricks/gv0 is offline"))
        }
    }
}
