import FoundationEssentials
import Glibc
import GlusterModel
import TemporaryFolder
import Testing

@testable import BrickService

@Suite struct HealIndexTests {
    /// Adds a file to the indices, and returns the path of its handle.
    private func note(_ digit: Int, in indices: [String], of brick: String) throws -> String {
        let id = "0000000\(digit)-0000-0000-0000-000000000000"
        for directory in ["00/00", "indices/xattrop", "indices/dirty"] {
            try FileManager.default.createDirectory(
                atPath: "\(brick)/.glusterfs/\(directory)", withIntermediateDirectories: true)
        }
        for directory in ["00/00"] + indices.map({ "indices/\($0)" }) {
            try Data().write(to: URL(filePath: "\(brick)/.glusterfs/\(directory)/\(id)"))
        }
        return "\(brick)/.glusterfs/00/00/\(id)"
    }

    @Test func anInterruptedWriteCountsOnceItHasSettled() throws {
        try TemporaryFolder.with { directory in
            _ = try note(1, in: ["dirty"], of: directory)
            _ = try note(2, in: ["dirty", "xattrop"], of: directory)
            let brick = try BrickPath(validating: directory)
            #expect(HealIndex(brick, now: 0).count() == 1)
            #expect(HealIndex(brick, now: time(nil) + 3_600).count() == 2)
        }
    }

    @Test func heldWritesReturnToTheIndex() throws {
        try TemporaryFolder.with { directory in
            let indices = "\(directory)/.glusterfs/indices"
            let writes = InterruptedWrites(brick: try BrickPath(validating: directory))
            func entries(_ name: String) throws -> [String] {
                try FileManager.default.contentsOfDirectory(atPath: "\(indices)/\(name)").sorted()
            }
            _ = try note(1, in: ["xattrop"], of: directory)
            try Data().write(to: URL(filePath: "\(indices)/dirty/dirty-base"))
            #expect(!writes.exist && writes.hold() && !writes.isHeld)

            let id = String(try note(2, in: [], of: directory).suffix(36))
            // The second round is a brick that stops again before the release.
            for _ in 1...2 {
                #expect(link("\(indices)/dirty/dirty-base", "\(indices)/dirty/\(id)") == 0)
                #expect(writes.exist && writes.hold())
                #expect(try entries("dirty") == ["dirty-base"])
            }
            #expect(link("\(indices)/dirty/dirty-base", "\(indices)/dirty/\(id)") == 0)
            #expect(writes.release() && !writes.isHeld)
            #expect(try entries("dirty") == [id, "dirty-base"])
        }
    }

    @Test func futureTimesAndDanglingLinksCount() throws {
        try TemporaryFolder.with { directory in
            let future = timeval(tv_sec: time(nil) + 86_400, tv_usec: 0)
            #expect(utimes(try note(1, in: ["xattrop"], of: directory), [future, future]) == 0)
            let link = try note(2, in: ["xattrop"], of: directory)
            #expect(unlink(link) == 0 && symlink("nowhere", link) == 0)
            let index = HealIndex(try BrickPath(validating: directory))
            #expect(index.count(settledBefore: time(nil) + 3_600) == 2)
        }
    }
}
