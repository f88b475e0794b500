import Glibc
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct FullHealMarksTests {
    @Test func onlyACrawlThatStartsAfterTheRequestFinishesIt() throws {
        try TemporaryFolder.with { state in
            let marks = FullHealMarks(state: state)
            let volume = try HealVolumes(bricks: 6).volume
            let brick = volume.topology.bricks[3]
            let path = marks.prefix(of: volume) + "3"
            #expect(!marks.isUnfinished(brick, of: volume))
            try marks.set(brick, of: volume, delay: .seconds(15))
            #expect(try DurableFile.read(path, atMost: 100) == Array("15 3 4 5".utf8))
            #expect(marks.isInterrupted(brick, of: volume))

            let crawl = open(path, O_RDWR | O_CLOEXEC)
            defer { close(crawl) }
            #expect(flock(crawl, LOCK_EX) == 0)
            #expect(!marks.isInterrupted(brick, of: volume))
            try marks.set(brick, of: volume)
            #expect(ftruncate(crawl, 0) == 0)
            #expect(marks.isUnfinished(brick, of: volume))

            #expect(truncate(path, 0) == 0)
            #expect(!marks.isUnfinished(brick, of: volume))
            #expect(!marks.isInterrupted(brick, of: volume))
        }
    }

    @Test func pruningRemovesFinishedAndCancelledMarks() throws {
        try TemporaryFolder.with { state in
            let marks = FullHealMarks(state: state)
            let node = try HealVolumes(bricks: 6)
            var volume = node.volume
            for index in [0, 3] { try marks.set(volume.topology.bricks[index], of: volume) }
            #expect(truncate(marks.prefix(of: volume) + "3", 0) == 0)
            #expect(marks.prune([volume], of: node.peer).map(\.id) == [volume.id])
            #expect(try DurableFile.names(in: state + "/full-heals") == ["\(volume.id).0"])
            volume.options["cluster.self-heal-daemon"] = "off"
            #expect(marks.prune([volume], of: node.peer).isEmpty)
            #expect(marks.isEmpty)
        }
    }

    @Test func aMarkOutlastsAStoreThatDoesNotHaveItsBrick() throws {
        try TemporaryFolder.with { state in
            let marks = FullHealMarks(state: state)
            let node = try HealVolumes(bricks: 6)
            let volume = node.volume
            try marks.set(volume.topology.bricks[3], of: volume)
            for older in [[], [try HealVolumes(bricks: 3).volume]] {
                #expect(marks.prune(older, of: node.peer).isEmpty)
                #expect(marks.prune([volume], of: node.peer).map(\.id) == [volume.id])
            }
            let later = time(nil) + 2 * HealLimits.unknownMarkSeconds
            #expect(marks.prune([volume], of: node.peer, now: later).map(\.id) == [volume.id])
            #expect(marks.prune([], of: node.peer, now: later).isEmpty)
            #expect(marks.isEmpty)
        }
    }
}
