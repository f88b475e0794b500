import Foundation
import GlusterModel
import StoreAPI
import Testing

@testable import StoreService

@Suite struct SnapshotControllerTests {
    private static func controller(_ node: TestNode) -> SnapshotController {
        SnapshotController(
            everyHours: 6, state: node.node.state, peers: node.node.peers, role: node.node.role,
            etcd: node.etcd, directory: SnapshotDirectory(stateDirectory: node.directory),
            log: TestNode.log)
    }

    /// Writes a valid snapshot that is `hours` hours old.
    private static func putOld(_ node: TestNode, hours: Int) throws -> String {
        let directory = node.directory + "/snapshots"
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
        let name = "1-3-\(Int(Date().timeIntervalSince1970) - hours * 3_600).db"
        try Data(FakeEtcd.soundSnapshot.joined()).write(to: URL(filePath: "\(directory)/\(name)"))
        return name
    }

    @Test func snapshotIsKeptWhenTheNextOneFails() async throws {
        try await TestNode.with { node in
            let controller = Self.controller(node)
            let old = try Self.putOld(node, hours: 7)
            var damaged = FakeEtcd.soundSnapshot
            damaged[0][9] ^= 1
            for parts in [damaged, [], [damaged[0]]] {
                node.etcd.update { $0.snapshot = parts }
                _ = await controller.reconcile()
                let files = try FileManager.default.contentsOfDirectory(
                    atPath: controller.directory.path)
                #expect(files == [old])
            }
            node.etcd.update { $0.snapshot = FakeEtcd.soundSnapshot }
            _ = await controller.reconcile()
            let all = try await controller.directory.all()
            #expect(all.count == 2 && all.last?.name == old)
            #expect(all.allSatisfy { !$0.isDamaged })
        }
    }

    @Test func noSnapshotIsTakenBeforeItIsDue() async throws {
        try await TestNode.with { node in
            let old = try Self.putOld(node, hours: 5)
            node.etcd.update { $0.snapshot = FakeEtcd.soundSnapshot }
            #expect(await Self.controller(node).reconcile())
            #expect(try await Self.controller(node).directory.all().map(\.name) == [old])
        }
    }

    @Test func retriesSoonIfTheStoreIsUnavailable() async throws {
        try await TestNode.with { node in
            node.node.state.status.available = false
            #expect(await !Self.controller(node).reconcile())
            node.node.state.status.available = true
            node.etcd.update { $0.snapshot = FakeEtcd.soundSnapshot }
            #expect(await Self.controller(node).reconcile())
            let all = try await Self.controller(node).directory.all()
            #expect(all.count == 1)
        }
    }

    @Test func unreadableSnapshotsAreNotHidden() async throws {
        try await TestNode.with { node in
            let (directory, files) = (Self.controller(node).directory, FileManager.default)
            try files.createDirectory(
                atPath: directory.path + "/1-3-5.db", withIntermediateDirectories: true)
            #expect(try await directory.all().map(\.isDamaged) == [true])
            try files.removeItem(atPath: directory.path)
            #expect(try await directory.all().isEmpty)
            try files.createSymbolicLink(
                atPath: directory.path, withDestinationPath: directory.path)
            await #expect(throws: (any Error).self) { try await directory.all() }
        }
    }
}
