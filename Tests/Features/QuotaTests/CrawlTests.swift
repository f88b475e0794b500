import BrickFormat
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureNode

struct CrawlTests {
    private func brick(_ directory: String) throws -> BrickPath {
        let brick = "\(directory)/brick"
        try FileManager.default.createDirectory(
            atPath: brick + "/.glusterfs", withIntermediateDirectories: true)
        return try BrickPath(validating: brick)
    }

    @Test func eachFileIsVisitedOnce() throws {
        try TemporaryFolder.with { directory in
            let files = directory + "/files"
            for name in ["a/b/c", "d"] {
                try FileManager.default.createDirectory(
                    atPath: "\(files)/\(name)", withIntermediateDirectories: true)
            }
            // Include names that are not UTF-8, and a symlink that points outside the tree.
            for name in ["a/f", "a/b/\u{1}"] { close(creat("\(files)/\(name)", 0o600)) }
            var name =
                Array("\(files)/".utf8.map(CChar.init)) + [CChar(truncatingIfNeeded: 0xff), 0]
            close(creat(&name, 0o600))
            symlink("/", files + "/a/out")
            var count = 0
            try FileWalk(directory: files, removes: false).run { count = $0 }
            #expect(count == 9)
        }
    }

    /// A volume that had quota under glusterd has accounting data to remove.
    @Test(arguments: [(QuotaLimits.isCounted, true, false), ("count", false, true)])
    func recognizesAccountingDoneByGlusterd(command: String, on: Bool, off: Bool) throws {
        let core = try QuotaVolumes()
        var volume = core.current.volume
        let task = VolumeTask(id: "1", command: command, startedMs: 0, for: volume.topology)
        volume.head.tasks = [QuotaLimits.feature: task]
        let brick = volume.topology.bricks[0]
        #expect(CrawlHandlers.isDone(brick, volume, nil) == on)
        volume.options["features.quota"] = "off"
        #expect(CrawlHandlers.isDone(brick, volume, nil) == off)
    }

    @Test func progressIsStoredOnTheBrick() throws {
        try TemporaryFolder.with { directory in
            let brick = try brick(directory)
            let crawl = Crawl(brick: brick, version: 1, isRemoval: false)
            #expect(CrawlFile.state(of: brick).progress == nil)
            do {
                let file = try #require(CrawlFile(locking: brick))
                #expect(CrawlFile.state(of: brick).isRunning)
                #expect(CrawlFile(locking: brick) == nil)
                try crawl.run(in: directory, file)
            }
            let state = CrawlFile.state(of: brick)
            #expect(!state.isRunning && state.progress?.isDone(crawl) == true)
            #expect(state.progress?.files == 4)
            let next = Crawl(brick: brick, version: 2, isRemoval: false)
            #expect(state.progress?.isDone(next) == false)
        }
    }

    @Test func aCrawlThatTheBrickDidNotCountIsRepeated() throws {
        try TemporaryFolder.with { directory in
            let brick = try brick(directory)
            try Data("text".utf8).write(to: URL(filePath: directory + "/counted"))
            let file = try #require(CrawlFile(locking: brick))
            let crawl = Crawl(brick: brick, version: 1, isRemoval: false)
            #expect(throws: GD2Error.self) { try crawl.run(in: directory, file) { _ in false } }
            #expect(file.progress?.isDone(crawl) == false)
            try Data("text".utf8).write(to: URL(filePath: directory + "/other"))
            var checked: [[UInt8]] = []
            #expect(throws: GD2Error.self) {
                try crawl.run(in: directory, file) { path in
                    checked.append(path)
                    return checked.count == 1
                }
            }
            #expect(Set(checked).count == 2 && file.progress?.isDone(crawl) == false)
            try crawl.run(in: directory, file) { _ in true }
            #expect(file.progress?.isDone(crawl) == true)
        }
    }

    /// The crawl fails here, because only GlusterFS accepts the xattr that removes accounting data.
    @Test func aFailedCrawlRecordsItsError() throws {
        try TemporaryFolder.with { directory in
            let brick = try brick(directory)
            let file = try #require(CrawlFile(locking: brick))
            let crawl = Crawl(brick: brick, version: 1, isRemoval: true)
            #expect(throws: GD2Error.self) { try crawl.run(in: directory, file) }
            #expect(file.progress?.isDone(crawl) == false)
            #expect(file.progress?.message?.hasPrefix("/: ") == true)
        }
    }
}
