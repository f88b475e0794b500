import FeatureModel
import GD2Error
import GlusterModel
import NodeTesting
import Seeded
import Synchronization
import Testing

@testable import FeatureNode

@Suite struct DatasetCopyTests {
    private let node = FakeZFS()
    private let brick: Brick
    private let disk = BrickDisk(
        group: "tank", volume: "b", mount: .init(directory: "/data", type: "zfs", options: "rw"))

    init() throws {
        brick = Brick(
            id: BrickID(high: 0, low: 1), peer: node.peer,
            path: try BrickPath(validating: "/data/brick"), index: 0)
    }

    private func id(_ number: Int) -> VolumeID { VolumeID(high: 1, low: UInt64(number)) }
    private var datasets: [String: FakeZFS.Dataset] { node.pool.withLock { $0.datasets } }

    private func run(_ work: CopyWork, _ snapshot: Int) async throws {
        try await brick.copy(of: id(snapshot), on: disk, node).execute(work)
    }

    /// Runs the first `calls` commands of `body`, as if gd2-brickd were killed at that point.
    private func interrupt(after calls: Int, _ body: () async throws -> Void) async {
        node.pool.withLock { $0.callsLeft = calls }
        try? await body()
        node.pool.withLock { $0.callsLeft = .max }
    }

    /// Every operation is interrupted once, and then repeated or undone.
    @Test(arguments: 0..<rounds(UInt64(30), long: 1_000))
    func snapshotsAndClonesStayIndependent(seed: UInt64) async throws {
        var random = SplitMix(seed: seed)
        // The contents of each snapshot and clone, keyed by the step that created it.
        var (snapshots, clones) = ([Int: Int](), [Int: Int]())
        func twice(_ body: () async throws -> Void) async throws {
            await interrupt(after: Int(random.next() % 14), body)
            try await body()
        }
        func clone(_ step: Int) -> CloneDataset { CloneDataset(pool: "tank", name: "c\(step)") }
        for step in 1...40 {
            node.pool.withLock { $0.datasets["tank/b"]?.files = step }
            var files = step
            switch (random.next() % 7, snapshots.keys.sorted().randomElement(using: &random)) {
            case (0, let old?), (1, let old?):
                try await twice { try await run(.exchange(restore: id(step)), old) }
                try await twice { try await run(.drop(restore: id(step)), old) }
                files = try #require(snapshots[old])
            case (2, let old?):
                await interrupt(after: Int(random.next() % 14)) {
                    try await run(.exchange(restore: id(step)), old)
                }
                try await twice { try await run(.exchangeBack(restore: id(step)), old) }
            case (3, let old?):
                try await twice { try await run(.remove, old) }
                snapshots[old] = nil
            case (4, let old?):
                let copy = brick.copyName(of: id(old), on: disk)
                try await twice { try await clone(step).make(from: copy, node) }
                clones[step] = snapshots[old]
            default:
                try await twice { try await run(.take, step) }
                snapshots[step] = step
            }
            let live = try #require(datasets["tank/b"])
            try #require(live.files == files && live.isMounted && live.properties["xattr"] == "sa")
            let kept = node.pool.withLock { $0.snapshots.filter { !$0.isDeferred }.map(\.files) }
            try #require(kept == snapshots.values.sorted())
            for (step, files) in clones { try #require(datasets["tank/c\(step)"]?.files == files) }
            let atBoot = datasets.values.filter { $0.properties["canmount"] != "off" }
            try #require(atBoot.count { $0.properties["mountpoint"] == "/data" } == 1)
        }
        for step in snapshots.keys.sorted() { try await twice { try await run(.remove, step) } }
        for step in clones.keys.sorted() { try await twice { try await clone(step).remove(node) } }
        let left = node.pool.withLock { $0.snapshots.count }
        #expect(Array(datasets.keys) == ["tank/b"] && left == 0)
    }

    @Test func aMissingSnapshotLeavesTheBrickAlone() async throws {
        let error = await #expect(throws: GD2Error.self) {
            try await run(.exchange(restore: id(2)), 1)
        }
        #expect(error?.code == .notFound && datasets["tank/b"]?.isMounted == true)
    }

    @Test func aFailedListingIsNotAnEmptyPool() async throws {
        try await run(.take, 1)
        let copies = [1, 2].map { brick.copyName(of: id($0), on: disk) }
        #expect(try await DatasetCopy.existing(copies, node) == [copies[0]])
        node.pool.withLock { $0.callsLeft = 0 }
        await #expect(throws: GD2Error.self) { try await DatasetCopy.existing(copies, node) }
    }
}
