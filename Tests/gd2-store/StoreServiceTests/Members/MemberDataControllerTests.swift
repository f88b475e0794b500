import Foundation
import StoreAPI
import Synchronization
import Testing

@testable import StoreService

/// A member that has lost its data is not started. It is abandoned only if other members still
/// serve the store.
@Suite struct MemberDataControllerTests {
    private static func start(_ node: TestNode, _ controller: MemberDataController) async throws {
        // A founder gets its member ID from the leader.
        try await node.settle()
        let log = node.directory + "/etcd/member/wal"
        try FileManager.default.createDirectory(atPath: log, withIntermediateDirectories: true)
        try Data().write(to: URL(filePath: log + "/0.wal"))
        try await controller.reconcile()
        try #require(await node.node.role.record?.hasRun == true)
    }

    /// Runs the member, then deletes its data.
    private static func lose(_ node: TestNode, _ controller: MemberDataController) async throws {
        try await start(node, controller)
        node.process.crash()
        try FileManager.default.removeItem(atPath: node.directory + "/etcd")
        node.process.start()
        try #require(!node.process.runs)
    }

    @Test func abandonsAMemberWithoutDataIfOthersServeTheStore() async throws {
        try await TestNode.with { node in
            let time = node.time
            let controller = MemberDataController(
                role: node.node.role, state: node.node.state, etcd: node.etcd, log: TestNode.log,
                now: { time.now }, isServedByOthers: { true })
            try await Self.lose(node, controller)
            try await controller.reconcile()
            time.advance(by: .seconds(30))
            try await controller.reconcile()
            #expect(await node.node.role.record?.member != nil, "a disk may still be mounted")
            time.advance(by: .seconds(1))
            try await controller.reconcile()
            #expect(await node.node.role.record?.member == nil)
        }
    }

    @Test(arguments: [true, false], [true, false])
    func resetsOnlyACrashingMemberThatIsNotNeeded(isServed: Bool, restarts: Bool) async throws {
        try await TestNode.with { node in
            let controller = MemberDataController(
                role: node.node.role, state: node.node.state, etcd: node.etcd, log: TestNode.log,
                isServedByOthers: { isServed })
            try await Self.start(node, controller)
            node.etcd.update { $0.isAway = true }
            let lock = node.directory + "/etcd.lock"
            try Data().write(to: URL(filePath: lock))
            for start in 1...Limits.failedStartsMax {
                let time = Date(timeIntervalSince1970: restarts ? Double(start) : 1)
                try FileManager.default.setAttributes([.modificationDate: time], ofItemAtPath: lock)
                try await controller.reconcile()
            }
            let isReset = await node.node.role.record?.member == nil
            #expect(isReset == (isServed && restarts))
        }
    }

    @Test func waitsIndefinitelyForTheLastCopy() async throws {
        try await TestNode.with { node in
            let time = node.time
            let controller = MemberDataController(
                role: node.node.role, state: node.node.state, etcd: node.etcd, log: TestNode.log,
                now: { time.now }, isServedByOthers: { false })
            try await Self.lose(node, controller)
            node.node.state.status.available = false
            for _ in 0..<3 {
                time.advance(by: .seconds(100_000))
                try await controller.reconcile()
            }
            #expect(await node.node.role.record?.member != nil)
            #expect(
                node.node.state.status.message == EtcdData.loss(of: node.directory + "/etcd"))
        }
    }
}
