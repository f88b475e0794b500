import BrickAPI
import Feature
import GlusterModel
import HTTPTypes
import StoreAPI
import StoreMirror
import StoreTesting
import SwiftProtobuf
import Testing
import VolumeData

@testable import RESTControl

/// `POST /v1/peers/{peer}/maintenance/enter` and `exit`.
@Suite struct MaintenanceTests {
    private static func say(
        _ number: UInt64, _ phase: BrickReport.Phase, _ rest: RESTFixture
    ) async throws {
        let state = BrickState(
            report: BrickReport(index: Int(number) - 7, path: "/bricks/gv0", phase: phase),
            fileSystem: "", mountOptions: "", capacityBytes: 0, usedBytes: 0, freeBytes: 0)
        let reply = Gd2_Brick_V1_VolumeStatusReply.with { $0.bricks = [.init(state)] }
        await rest.cluster.set(answer: try reply.serializedBytes(), of: SetOfThree.peer(number))
    }

    @Test func rejectsMaintenanceThatWouldBreakWriteQuorum() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            for number in [7, 8] as [UInt64] { try await Self.say(number, .online, rest) }
            try await Self.say(9, .offline, rest)
            let refused = try await rest.send(.post, "/v1/peers/n8/maintenance/enter")
            let text = String(decoding: refused.body, as: UTF8.self)
            #expect(refused.status == 409, "\(text)")
            #expect(text.contains("would have 1 brick online, but writes require 2"), "\(text)")
            let planned = try await rest.send(.post, "/v1/peers/n9/maintenance/enter?dry-run=true")
            let plan = String(decoding: planned.body, as: UTF8.self)
            #expect(planned.status == 200 && plan.contains("would be stopped"), "\(plan)")
            let out = try await rest.send(.post, "/v1/peers/n9/maintenance/exit")
            #expect(out.status == 409)
        }
    }

    @Test func aBrickThatFailsDuringTheCheckOfRecentWritesIsNoticed() async throws {
        try await SetOfThree.with(layout: .disperse(bricks: 3, redundancy: 1)) { rest in
            try await rest.write(schema: 3)
            await rest.cluster.set(reply: "[0,0,0]", to: HealCalls.written.name)
            let path = "/v1/peers/n8/maintenance/enter?dry-run=true"
            #expect(try await rest.send(.post, path).status == 200)
            await rest.cluster.set(whenAsked: HealCalls.written.name) {
                try? await Self.say(9, .offline, rest)
            }
            let text = String(decoding: try await rest.send(.post, path).body, as: UTF8.self)
            #expect(text.contains("would have 1 brick online, but writes require 2"), "\(text)")
        }
    }

    @Test func aBrickOfUnknownStateIsNamed() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            for number in [7, 8] as [UInt64] { try await Self.say(number, .online, rest) }
            await rest.cluster.set(answer: [0xFF], of: SetOfThree.peer(9))
            let refused = try await rest.send(.post, "/v1/peers/n8/maintenance/enter")
            let text = String(decoding: refused.body, as: UTF8.self)
            #expect(text.contains("require 2; the state of n9:"), "\(text)")
        }
    }

    @Test func maintenanceIsRefusedWhileTheVotersAreUnknown() async throws {
        try await SetOfThree.with { rest in
            try await rest.write(schema: 3)
            await rest.cluster.set(states: nil)
            let answer = try await rest.send(.post, "/v1/peers/n10/maintenance/enter?dry-run=true")
            #expect(String(decoding: answer.body, as: UTF8.self).contains("which etcd voters"))
        }
    }

    @Test func aBrickIsNotStoppedUntilItsNodeReportsIt() throws {
        let brick = Brick(
            id: BrickID(high: 1, low: 1), peer: SetOfThree.peer(7),
            path: try BrickPath(validating: "/b"), index: 0)
        #expect(!NodeBricks.States().confirm(brick, isOnline: false))
        #expect(NodeBricks.States(live: [brick.peer: []]).confirm(brick, isOnline: false))
    }
}
