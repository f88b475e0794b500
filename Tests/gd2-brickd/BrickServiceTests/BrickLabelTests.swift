import Feature
import FeatureModel
import Glibc
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickService

@Suite(.enabled(if: geteuid() == 0, "trusted extended attributes need root"))
struct BrickLabelTests {
    private func label(_ path: BrickPath, volume: UInt64 = 1, ids: [UInt64] = [1]) throws
        -> BrickLabel
    {
        let bricks: [Brick] = ids.map {
            Brick(
                id: BrickID(high: 0, low: $0), peer: PeerID(high: 0, low: $0), path: path,
                index: Int($0))
        }
        let head = VolumeHead(
            id: VolumeID(high: 0, low: volume), name: try VolumeName(validating: "gv0"),
            state: .started, generation: ids.count, bricksCount: ids.count, digest: "")
        let topology = Topology(layout: .distribute, bricks: bricks)
        return BrickLabel(
            bricks[0], of: Volume(head: head, topology: topology, options: [:]),
            cluster: ClusterID(high: 0, low: 1), epoch: Epoch(1), revision: 1)
    }

    private func withBrick(_ body: (String, BrickDirectory, BrickLabel) throws -> Void) throws {
        try TemporaryFolder.with(onDisk: true) { root in
            let brick = BrickDirectory(path: try BrickPath(validating: root + "/brick"))
            let own = try label(brick.path)
            #expect(mkdir(brick.text, 0o755) == 0)
            try brick.mark(own.head.id)
            try brick.write(own)
            try body(root, brick, own)
        }
    }

    @Test func aLabelledBrickIsStillEmpty() throws {
        try withBrick { _, brick, own in
            let found = try brick.label()
            #expect(found == own)
            try brick.checkEmpty()
            #expect(brick.hasInternals == false)
            try DurableFile.replace(brick.text + "/file", with: [])
            brick.unmark(own.head.id)
            #expect(directoryEntries(brick.text) == ["file"])
        }
    }

    @Test func anOlderStoreOrAnotherBrickDoesNotOverwriteTheLabel() throws {
        try withBrick { _, brick, own in
            let grown = try label(brick.path, ids: [1, 2])
            for next in [grown, own, try label(brick.path, ids: [3, 2, 4])] {
                try brick.write(next)
            }
            let found = try brick.label()
            #expect(found == grown)
        }
    }

    @Test func aCloneIgnoresAndReplacesItsInheritedLabel() throws {
        try withBrick { _, brick, own in
            brick.note(own.brick.id)
            let clone = try label(brick.path, volume: 2, ids: [5])
            try brick.mark(clone.head.id)
            let before = try brick.label()
            try brick.write(clone)
            let after = try brick.label()
            #expect(before == nil && after == clone)
        }
    }

    @Test func theWalkSkipsNetworkMountsAndReportsDamage() throws {
        try withBrick { root, brick, own in
            func walk(_ table: String) -> LabelWalk {
                LabelWalk(root, MountPoints(table: table), limit: LabelLimits.search)
            }
            #expect(walk("").labels == [brick.path: own])
            #expect(walk("h1:/x \(brick.text) nfs rw 0 0").labels.isEmpty)
            try DurableFile.replace(brick.labelFile, with: [])
            #expect(walk("").problems.count == 1)
        }
    }

    @Test func onlyPartsOfFilesCountAsShards() throws {
        try withBrick { _, brick, own in
            for name in ["/.shard", "/.shard/.remove_me"] { mkdir(brick.text + name, 0o755) }
            let before = try brick.hasShards()
            try DurableFile.replace("\(brick.text)/.shard/\(own.brick.id).1", with: [])
            let after = try brick.hasShards()
            #expect(!before && after)
        }
    }
}

struct LabelScheduleTests {
    private func bricks(_ count: UInt64) -> [BrickID] {
        (0..<count).map { BrickID(high: 0, low: $0) }
    }

    @Test func aSmallNodeSkipsNoLabel() {
        var schedule = LabelSchedule()
        schedule.current = Set(bricks(100))
        let skipped = schedule.skipped(among: bricks(100))
        #expect(skipped.isEmpty)
    }

    @Test func onlyCurrentLabelsOfStoppedVolumesTakeTurns() {
        let (stopped, started) = (bricks(500), BrickID(high: 1, low: 1))
        var schedule = LabelSchedule()
        schedule.current = Set(stopped.dropFirst())
        var unchecked = Set(stopped)
        for _ in 0..<5 {
            schedule.current.insert(started)
            let skipped = schedule.skipped(among: stopped)
            #expect(skipped.count >= 399)
            #expect(skipped.isDisjoint(with: [stopped[0], started]))
            unchecked.formIntersection(skipped)
        }
        #expect(unchecked.isEmpty)
    }
}
