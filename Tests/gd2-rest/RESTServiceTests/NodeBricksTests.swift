import BrickAPI
import GD2Error
import GlusterModel
import HTTPTypes
import RESTAPI
import StoreAPI
import StoreMirror
import SwiftProtobuf
import TestTiming
import Testing

@testable import RESTControl

/// Bricks on other nodes. The local gd2-brickd is down in these tests, so requests to it time out.
@Suite struct NodeBricksTests {
    private static let own = PeerID(high: 2, low: 2)
    private static let near = PeerID(high: 7, low: 7)
    private static let far = PeerID(high: 8, low: 8)

    /// Returns gd2-brickd's status response for a single brick.
    private static func answer(index: Int, port: Int) throws -> [UInt8] {
        let state = BrickState(
            report: BrickReport(index: index, path: "/b", phase: .online, pid: 9, port: port),
            fileSystem: "xfs", mountOptions: "rw", capacityBytes: 100, usedBytes: 40,
            freeBytes: 60)
        let reply = Gd2_Brick_V1_VolumeStatusReply.with { $0.bricks = [.init(state)] }
        return try reply.serializedBytes()
    }

    private static func withThreeNodes(
        _ body: (RESTFixture) async throws -> Void
    ) async throws {
        try await RESTFixture.with { rest in
            try await rest.addPeer("n2", number: 7)
            try await rest.addPeer("n3", number: 8)
            try await rest.addVolume("gv0", state: .started, bricksOn: [near, far])
            try await body(rest)
        }
    }

    @Test func showsLiveStatusAndListsUnreachableNodes() async throws {
        try await Self.withThreeNodes { rest in
            await rest.cluster.set(answer: try Self.answer(index: 0, port: 50_000), of: Self.near)
            await rest.cluster.set(
                states: [
                    PeerState(peer: Self.near, isReachable: true, role: .voter),
                    PeerState(
                        peer: Self.far, isReachable: false, role: .voter, seenAgo: .seconds(12)),
                ])
            let answer = try await rest.send(.get, "/v1/volumes/gv0/status")
            let status = try answer.value(VolumeStatus.self)
            #expect(status.online)
            let bricks = try #require(status.bricks)
            #expect(bricks.map(\.isStale) == [nil, true])
            #expect(bricks.map(\.online) == [true, nil] && bricks[1].size == nil)
            #expect(bricks.map(\.port) == [50_000, 49_152])
            #expect(bricks[0].size?.free == 60 && bricks[0].fsType == "xfs")
            #expect(
                bricks[1].message == "last reported as online; n3 has been unreachable for 12 s")
            #expect(status.missingNodes?.map(\.message) == ["n3 has been unreachable for 12 s"])
            // No request is sent to a node that is known to be unreachable.
            #expect(await rest.cluster.requests == ["VolumeStatus of \(Self.near)"])
        }
    }

    @Test func statusRequestToAnUnresponsiveNodeTimesOut() async throws {
        try await Self.withThreeNodes { rest in
            await rest.cluster.setSilent(Self.near)
            await rest.cluster.set(answer: try Self.answer(index: 1, port: 50_000), of: Self.far)
            async let answer = rest.send(.get, "/v1/volumes/gv0/bricks")
            let timeout = RESTFixture.waits.read - RESTFixture.waits.probes
            try await until("n3 has responded") { rest.clock.cancelled.contains(timeout) }
            try await rest.clock.untilPending(timeout)
            rest.clock.advance(by: timeout)
            let bricks = try await answer.value([BrickStatus].self)
            #expect(bricks.map(\.isStale) == [true, nil])
            #expect(
                bricks[0].message == "last reported as online; gd2-brickd on n2 is not responding")
        }
    }

    @Test func stepOnAnUnreachableNodeFailsImmediately() async throws {
        try await Self.withThreeNodes { rest in
            await rest.cluster.setSilent(Self.far)
            await rest.cluster.set(
                states: [
                    PeerState(
                        peer: Self.far, isReachable: false, role: .voter, seenAgo: .seconds(12))
                ])
            let command = StepCommand(
                transaction: TransactionID(high: 1, low: 1), step: 0, isUndo: false,
                fence: FencingToken(epoch: Epoch(1), token: 1))
            let error = await #expect(throws: GD2Error.self) {
                try await rest.nodes.run(command, on: Self.far)
            }
            #expect(error?.code == .unavailable)
            #expect(error?.message.hasPrefix("node n3 is unreachable") == true)
        }
    }

    @Test func aNodeThatMissedOneProbeIsStillWaitedFor() async throws {
        try await Self.withThreeNodes { rest in
            await rest.cluster.set(
                states: [
                    PeerState(
                        peer: Self.near, isReachable: false, role: .voter, seenAgo: .seconds(1)),
                    PeerState(
                        peer: Self.far, isReachable: false, role: .voter, seenAgo: .seconds(4)),
                ])
            #expect(await rest.nodes.local.unreachable(of: [Self.near, Self.far]) == [Self.far])
        }
    }

    @Test func statusExplainsThatAVolumeIsNotStarted() async throws {
        try await RESTFixture.with { rest in
            let state = ClusterReader(rest.mirror).current
            var volume = try SurveyedVolume.sample().volume
            volume.head.state = .stopped
            let bricks = VolumePresenter(state: state).bricks(volume, NodeBricks.States())
            #expect(bricks.count { $0.message == "the volume is not started" } == 3)
        }
    }

    @Test func localBricksAlsoFallBackToTheLastReport() async throws {
        try await RESTFixture.with { rest in
            try await rest.addVolume("gv0", state: .started, bricksOn: [Self.own])
            let answer = try await rest.send(.get, "/v1/volumes/gv0/status")
            let status = try answer.value(VolumeStatus.self)
            #expect(status.bricks?.map(\.isStale) == [true])
            #expect(status.missingNodes?.map(\.message) == ["gd2-brickd is not responding"])
        }
    }

    @Test func relaysARemoteStepAndReturnsItsError() async throws {
        try await Self.withThreeNodes { rest in
            let command = StepCommand(
                transaction: TransactionID(high: 1, low: 1), step: 0, isUndo: false,
                fence: FencingToken(epoch: Epoch(1), token: 1))
            await rest.cluster.set(answer: [], of: Self.near)
            try await rest.nodes.run(command, on: Self.near)
            let failure = Gd2_Brick_V1_RunStepReply.with {
                $0.error = "/b is no directory"
                $0.code = ErrorCode.invalid.rawValue
                $0.fields = ["brick": "/b"]
            }
            await rest.cluster.set(answer: try failure.serializedBytes(), of: Self.far)
            await #expect(
                throws: GD2Error(.invalid, "/b is no directory", fields: ["brick": "/b"])
            ) {
                try await rest.nodes.run(command, on: Self.far)
            }
            await rest.cluster.set(answer: [0xff], of: Self.far)
            let error = await #expect(throws: GD2Error.self) {
                try await rest.nodes.run(command, on: Self.far)
            }
            #expect(error?.code == .internal)
        }
    }
}
