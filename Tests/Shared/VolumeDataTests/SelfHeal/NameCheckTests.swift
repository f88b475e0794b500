import Feature
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import Synchronization
import TemporaryFolder
import Testing

@testable import BrickService
@testable import RESTControl
@testable import VolumeData

@Suite struct NameCheckTests {
    /// The versions of all bricks are equal, and the first brick is new.
    private func set(withNew names: [String]?) throws -> HealVolumes {
        let core = try HealVolumes(.disperse(bricks: 3, redundancy: 1), counts: [0: 0, 1: 0, 2: 0])
        let old = CopyReport(isOnline: true, versions: [1, 0])
        let new = CopyReport(isOnline: true, fill: .healing, versions: [1, 0])
        core.rounds.withLock { $0 = [[0: new, 1: old, 2: old]] }
        core.names.withLock { all in all = names.map { [0: $0, 1: ["a", "b"], 2: ["a", "b"]] } }
        return core
    }

    @Test func aBrickWithMissingNamesGetsAFullHealBeforeItIsFilled() async throws {
        let (core, watcher) = (try set(withNew: ["a"]), FillWatcher())
        for _ in 0..<2 { try await watcher.run(on: core.peer, core) }
        #expect(core.filled.withLock { $0 } == [])
        #expect(core.fullHeals.withLock { $0 } == [core.volume.topology.bricks[1].peer])
        core.names.withLock { $0?[0] = ["a", "b"] }
        try await watcher.run(on: core.peer, core)
        #expect(core.filled.withLock { $0 } == [0])
    }

    @Test(arguments: [(["a"], false), (["a", "b"], true), (nil, true)])
    func theNextBrickLeavesOnlyIfNoNameIsMissing(names: [String]?, isAllowed: Bool) async throws {
        let core = try set(withNew: names)
        let removal = BrickRemoval(
            .replacement, of: [core.volume.topology.bricks[2]], from: core.volume,
            accepting: .nothing)
        let losses = try? await CopyAdmission().review(.brickRemoval(removal), core)
        #expect(losses == (isAllowed ? [] : nil))
    }

    @Test(arguments: [(["a"], []), (["a", "b"], [0])])
    func aSetWhoseBricksAreAllMarkedIsStillChecked(names: [String], filled: [Int]) async throws {
        let core = try set(withNew: names)
        let new = CopyReport(isOnline: true, fill: .healing, versions: [1, 0])
        core.rounds.withLock { $0 = [[0: new, 1: new, 2: new]] }
        try await FillWatcher().run(on: core.peer, core)
        #expect(core.filled.withLock { $0 } == Set(filled))
    }

    @Test func aNameThatNeverHealsIsReported() async throws {
        let (core, watcher) = (try set(withNew: ["a"]), FillWatcher())
        for _ in 0..<SurveyLimits.fillIdleRuns { try await watcher.run(on: core.peer, core) }
        let error = await #expect(throws: GD2Error.self) {
            try await watcher.run(on: core.peer, core)
        }
        #expect(error?.message.contains(#"h1:/b0 is still missing "/b""#) == true)
    }

    @Test func aBrickThatNeverHealsDoesNotBlockTheNextOne() async throws {
        let core = try HealVolumes(.disperse(bricks: 3, redundancy: 1), bricks: 6)
        let watcher = FillWatcher()
        let old = CopyReport(isOnline: true, versions: [1, 0])
        let new = CopyReport(isOnline: true, fill: .healing, versions: [1, 0])
        core.rounds.withLock { $0 = [[0: new, 1: old, 2: old, 3: old, 4: old, 5: old]] }
        core.names.withLock { $0 = [0: [], 1: ["a"], 2: ["a"], 3: [], 4: ["b"], 5: ["b"]] }
        for _ in 0...SurveyLimits.fillIdleRuns { try? await watcher.run(on: core.peer, core) }
        core.rounds.withLock { $0[0][3] = new }
        for _ in 0..<2 { try? await watcher.run(on: core.peer, core) }
        #expect(core.fullHealSources.withLock { $0 }.contains(4))
    }

    /// The first call checks "a", which then disappears from the new brick.
    @Test(arguments: [(0, false, true), (1, false, false), (0, true, false)])
    func aCheckRepeatsOnlyAfterAResetOrAMissingName(resets: Int, misses: Bool, isComplete: Bool)
        async throws
    {
        let core = try set(withNew: ["a"])
        var (volume, check) = (core.volume, NameCheck())
        let (new, old) = (volume.topology.bricks[0], Array(volume.topology.bricks[1...]))
        let later = ContinuousClock.now + .seconds(600)
        await check.advance(new, from: old, in: volume, until: misses ? later : .now, core)
        #expect(check.state == (misses ? .missing(path: "/b", source: old[0]) : .unfinished))
        core.names.withLock { $0?[0] = ["b"] }
        volume.head.startRequests += resets
        await check.advance(new, from: old, in: volume, until: later, core)
        #expect(check.state == (isComplete ? .complete : .missing(path: "/a", source: old[0])))
    }

    @Test func anOutdatedSourceIsNotEnough() async throws {
        let core = try HealVolumes(.disperse(bricks: 6, redundancy: 2), bricks: 6)
        core.names.withLock { $0 = [0: [], 1: [], 2: ["a"], 3: ["a"], 4: ["a"], 5: ["a"]] }
        var check = NameCheck()
        let bricks = core.volume.topology.bricks
        await check.advance(
            bricks[0], from: Array(bricks[1...]), in: core.volume, until: .now + .seconds(600), core
        )
        #expect(check.state == .missing(path: "/a", source: bricks[2]))
    }

    private func create(_ paths: [[UInt8]], in root: String) throws {
        for path in paths {
            let full = Array("\(root)/".utf8) + path + [0]
            let isDirectory = path.last == UInt8(ascii: "d")
            try #require((isDirectory ? mkdir(full, 0o700) : symlink("/", full)) == 0)
        }
    }

    private func walk(_ root: String, from start: NameCalls.Cursor = .init(), bytes: Int) throws
        -> [[UInt8]]
    {
        let names = BrickNames(try BrickPath(validating: root))
        var (cursor, found) = (Optional(start), [[UInt8]]())
        while let next = cursor {
            let page = try #require(
                names.page(from: next, bytes: bytes, until: .now + .seconds(60)))
            found += page.paths.split(separator: 0).map(Array.init)
            cursor = page.next
        }
        return found
    }

    @Test(arguments: [1, 200, 10_000]) func pagesListEveryNameOnce(bytes: Int) throws {
        try TemporaryFolder.with(onDisk: true) { root in
            let text = ["d", "d/d", "d/d/d", "d/d/x", "d/.glusterfs", "2d", "2d/y", "z"]
            let paths = text.map { Array($0.utf8) } + (1...40).map { Array("d/\($0)".utf8) }
            let odd: [[UInt8]] = [[0xff, 0x64], [0xff, 0x64, 0x2f, 0xfe]]
            try create(paths + odd + [Array(".glusterfs".utf8)], in: root)
            // Foundation cannot remove these names.
            defer { for path in odd.reversed() { remove(Array("\(root)/".utf8) + path + [0]) } }
            let found = try walk(root, bytes: bytes)
            #expect(found.count == paths.count + odd.count && Set(found) == Set(paths + odd))
        }
    }

    @Test(arguments: ["gone", "link", "link/etc"]) func aWalkStaysInTheBrick(directory: String)
        throws
    {
        try TemporaryFolder.with { root in
            try create([Array("link".utf8)], in: root)
            var cursor = NameCalls.Cursor()
            cursor.directory = Data(directory.utf8)
            cursor.offsets += directory.split(separator: "/").map { _ in 0 }
            #expect(try walk(root, from: cursor, bytes: 100) == [Array("link".utf8)])
            (cursor.directory, cursor.offsets) = (Data("..".utf8), [0, 0])
            let names = BrickNames(try BrickPath(validating: root))
            #expect(names.page(from: cursor, bytes: 100, until: .now) == nil)
        }
    }
}
