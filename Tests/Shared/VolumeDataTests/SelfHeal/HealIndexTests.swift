import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import Synchronization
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
        let handle = "\(brick)/.glusterfs/00/00/\(id)"
        if indices.contains("dirty") { setDirty(1, on: handle) }
        return handle
    }

    private func setDirty(_ count: UInt8, on file: String) {
        let counters = [0, 0, 0, count] + [UInt8](repeating: 0, count: 8)
        #expect(Xattrs(file).set("trusted.afr.dirty", to: counters))
    }

    @Test(.enabled(if: getuid() == 0)) func anInterruptedWriteCountsOnceItHasSettled() throws {
        try TemporaryFolder.with { directory in
            _ = try note(1, in: ["dirty"], of: directory)
            _ = try note(2, in: ["dirty", "xattrop"], of: directory)
            let brick = try BrickPath(validating: directory)
            #expect(HealIndex(brick, now: 0).count() == 1)
            #expect(HealIndex(brick, now: time(nil) + 3_600).count() == 2)
        }
    }

    @Test(.enabled(if: getuid() == 0)) func heldWritesCountUntilTheyHeal() throws {
        try TemporaryFolder.with { directory in
            let brick = try BrickPath(validating: directory)
            let (writes, now) = (InterruptedWrites(brick: brick), time(nil))
            func listed() -> [String]? { directoryEntries("\(directory)/.glusterfs/indices/dirty") }
            let healed = try note(1, in: ["dirty"], of: directory)
            let idle = try note(2, in: ["dirty"], of: directory)
            #expect(writes.exist && writes.hold() && !writes.exist)
            #expect(HealIndex(brick, now: now).count() == 2)

            setDirty(0, on: healed)
            #expect(writes.review(.held) && !writes.exist)
            let changed = time(nil)
            #expect(writes.review(.released, now: changed + 20))
            #expect(listed() == [String(idle.suffix(36))])
            #expect(HealIndex(brick, now: changed + 20).count() == 1)
            // The brick stops again, and both directories have a link to the same file.
            #expect(writes.hold() && !writes.exist)
            #expect(!writes.review(.settled, now: changed + 61))
            #expect(HealIndex(brick, now: changed + 61).count() == 1)

            setDirty(0, on: idle)
            #expect(HealIndex(brick, now: changed + 3_600).count() == 0)
        }
    }

    /// A heal changes the file on disk, as a client does.
    @Test(.enabled(if: getuid() == 0), arguments: [(-20, 1), (-3_600, 1), (3_600, 1), (-1, 0)])
    func aReleasedFileCountsUnlessAClientWritesIt(offset: Int, pending: Int) throws {
        try TemporaryFolder.with { directory in
            let brick = try BrickPath(validating: directory)
            let (writes, now) = (InterruptedWrites(brick: brick), time(nil))
            let file = Xattrs(try note(1, in: ["dirty"], of: directory))
            let zeros = [UInt8](repeating: 0, count: 8)
            let seconds = withUnsafeBytes(of: (now + offset).bigEndian) { Array($0) }
            #expect(file.set("trusted.glusterfs.mdata", to: [1] + zeros + seconds + zeros))
            #expect(writes.hold())
            #expect(writes.review(.released, now: now) == (pending == 1))
            #expect(writes.exist && HealIndex(brick, now: now).count() == pending)
        }
    }

    @Test(.enabled(if: getuid() == 0)) func aLinkKeepsItsLastAccusation() async throws {
        try await TemporaryFolder.with { directory in
            let node = try HealVolumes(directory: directory)
            let link = try note(1, in: ["xattrop"], of: directory + "/b0")
            let other = Xattrs(try note(2, in: ["xattrop"], of: directory + "/b0"))
            #expect(unlink(link) == 0 && symlink("nowhere", link) == 0)
            #expect(Glibc.link(link, directory + "/b0/link") == 0)
            let zeros = [UInt8](repeating: 0, count: 12)
            let pending: [UInt8] = [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0]
            let (second, third) = ("trusted.afr.gv0-client-1", "trusted.afr.gv0-client-2")
            #expect(Xattrs(link, followsLinks: false).set(second, to: pending))
            func accusation() async -> [UInt8]? {
                await MissingLinks.withdrawAccusations(in: node.volume, on: node)
                return Xattrs(link, followsLinks: false).read(second, atMost: 12)
            }
            node.daemonResponse.withLock { $0 = ["0-1-status": "Brick is not connected"] }
            #expect(await accusation() == pending)
            node.daemonResponse.withLock { $0 = [:] }
            #expect(other.set(third, to: pending))
            #expect(await accusation() == pending)
            #expect(other.set(third, to: zeros))
            #expect(await accusation() == zeros)
        }
    }

    /// Brick 7 has left the set, so no heal clears an accusation against it.
    @Test(.enabled(if: getuid() == 0), arguments: [(1, 1, true), (1, 0, false), (7, 1, false)])
    func anAccusationOnTheShardsIsIndexed(accused: Int, count: UInt8, isIndexed: Bool) async throws
    {
        try await TemporaryFolder.with { directory in
            let node = try HealVolumes(directory: directory)
            var volume = node.volume
            volume.options["features.shard"] = "on"
            _ = try note(1, in: [], of: directory + "/b0")
            #expect(mkdir(directory + "/b0/.shard", 0o755) == 0)
            let counters = [UInt8](repeating: 0, count: 11) + [count]
            let shards = Xattrs(directory + "/b0/.shard")
            #expect(shards.set("trusted.afr.gv0-client-\(accused)", to: counters))
            await HealReconciler().run(for: volume, on: node)
            let index = HealIndex(try BrickPath(validating: directory + "/b0"))
            #expect(index.contains(ShardAccusations.directoryID) == isIndexed)
        }
    }

    @Test func aNewSymbolicLinkIsNotPendingYet() throws {
        try TemporaryFolder.with { directory in
            let link = try note(1, in: ["xattrop"], of: directory)
            #expect(unlink(link) == 0 && symlink("nowhere", link) == 0)
            #expect(Glibc.link(link, directory + "/link") == 0)
            let index = HealIndex(try BrickPath(validating: directory))
            #expect(index.count(settledBefore: time(nil) - 3_600) == 0)
            #expect(index.count(settledBefore: time(nil) + 3_600) == 1)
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
