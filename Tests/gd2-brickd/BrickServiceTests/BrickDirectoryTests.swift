import CLinux
import FoundationEssentials
import GD2Error
import Glibc
import GlusterModel
import TemporaryFolder
import Testing
import Transaction

@testable import BrickService

/// GD2's checks of a brick directory (gd2-api 9.3), on real directories. The volume ID is a trusted
/// extended attribute, which only root can set.
@Suite(.enabled(if: geteuid() == 0, "trusted extended attributes need root"))
struct BrickDirectoryTests {
    private static let volume = VolumeID(high: 1, low: 1)
    private static let other = VolumeID(high: 2, low: 2)
    private static let volumeID = "trusted.glusterfs.volume-id"
    /// The test directories are in /var/tmp, which is usually on the root file system.
    private static let anywhere = BrickFlags(allowRootDirectory: true)

    private func withFolder(_ body: (String) throws -> Void) throws {
        try TemporaryFolder.with(onDisk: true, body)
    }

    private func directory(_ path: String) throws -> BrickDirectory {
        BrickDirectory(path: try BrickPath(validating: path))
    }

    private func check(
        _ path: String, _ flags: BrickFlags, others: [String] = []
    ) throws {
        let foreseen = examine(path, flags, others: others)
        try directory(path).check(
            flags, volume: Self.volume, others: others.map { try BrickPath(validating: $0) })
        #expect(foreseen == nil, "of the dry run")
    }

    /// Returns the error of a dry run, and checks that the dry run changed nothing.
    private func examine(
        _ path: String, _ flags: BrickFlags, others: [String] = []
    ) -> GD2Error? {
        guard let brick = try? directory(path) else { return nil }
        let others = others.compactMap { try? BrickPath(validating: $0) }
        var status = stat()
        let before = (stat(path, &status) == 0, status.st_ctim.tv_nsec, attributes(path))
        defer {
            let after = (stat(path, &status) == 0, status.st_ctim.tv_nsec, attributes(path))
            #expect(before == after)
        }
        do { try brick.examine(flags, volume: Self.volume, others: others) } catch {
            return error
        }
        return nil
    }

    private func expectRefusal(
        _ path: String, _ flags: BrickFlags, others: [String] = [], code: ErrorCode = .invalid,
        _ hint: String, sourceLocation: SourceLocation = #_sourceLocation
    ) {
        let foreseen = examine(path, flags, others: others)
        let error = #expect(throws: GD2Error.self, sourceLocation: sourceLocation) {
            try check(path, flags, others: others)
        }
        #expect(foreseen == error, "of the dry run", sourceLocation: sourceLocation)
        #expect(error?.code == code, sourceLocation: sourceLocation)
        #expect(
            error?.message.contains(hint) == true, "\(error?.message ?? "")",
            sourceLocation: sourceLocation)
        #expect(error?.fields["brick"] == path, sourceLocation: sourceLocation)
    }

    private func attributes(_ path: String) -> Set<String> {
        var buffer = [CChar](repeating: 0, count: 4_096)
        let count = max(0, listxattr(path, &buffer, buffer.count))
        let names = buffer.prefix(count).split(separator: 0)
            .map { String(decoding: $0.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self) }
        return Set(names.filter { $0.hasPrefix("trusted.") })
    }

    @Test func check1APathTooLongIsNoBrickPath() {
        #expect(throws: BrickPathError.self) {
            try directory("/" + String(repeating: "x", count: 256))
        }
        #expect(throws: BrickPathError.self) {
            try directory(String(repeating: "/abcdefghi", count: 400))
        }
    }

    @Test func check2ADirectoryExistsOrIsMade() throws {
        try withFolder { directory in
            let brick = directory + "/b"
            expectRefusal(brick, Self.anywhere, "does not exist")
            #expect(!FileManager.default.fileExists(atPath: brick))
            try check(brick, BrickFlags(allowRootDirectory: true, createBrickDirectory: true))
            try check(directory + "/c", BrickFlags(force: true))
            #expect(FileManager.default.fileExists(atPath: brick))
            #expect(FileManager.default.fileExists(atPath: directory + "/c"))
            // Only the last path component is created.
            expectRefusal(directory + "/x/y", BrickFlags(force: true), "cannot be created")
        }
    }

    @Test func check3AFileIsNoDirectoryWhateverIsForced() throws {
        try withFolder { directory in
            try Data().write(to: URL(filePath: directory + "/f"))
            expectRefusal(directory + "/f", BrickFlags(force: true), "is not a directory")
        }
    }

    @Test func check4AMountPointIsRefused() {
        expectRefusal("/proc", BrickFlags(), "is a mount point")
        // With mount points allowed, a later check fails instead.
        expectRefusal("/proc", BrickFlags(allowMountAsBrick: true), "extended attributes")
    }

    @Test func check5TheRootFileSystemIsRefused() throws {
        try withFolder { directory in
            var (own, root) = (stat(), stat())
            try #require(stat(directory, &own) == 0 && stat("/", &root) == 0)
            if own.st_dev == root.st_dev {
                expectRefusal(directory, BrickFlags(), "is on the root file system")
            } else {
                try check(directory, BrickFlags())
            }
            try check(directory, Self.anywhere)
            try check(directory, BrickFlags(force: true))
        }
    }

    @Test func check6ExtendedAttributesAreTriedAndNothingStays() throws {
        expectRefusal(
            "/proc", BrickFlags(force: true), "does not support trusted extended attributes")
        try withFolder { directory in
            try check(directory, Self.anywhere)
            #expect(attributes(directory).isEmpty)
        }
    }

    @Test(arguments: [volumeID, "trusted.gfid"], ["", "/sub", "/sub/deep"])
    func check7WhatWasABrickOrLiesInOneIsRefused(name: String, below: String) throws {
        try withFolder { directory in
            let brick = directory + below
            try FileManager.default.createDirectory(
                atPath: brick, withIntermediateDirectories: true)
            let bytes = Self.other.bytes
            try #require(setxattr(directory, name, bytes, bytes.count, 0) == 0)
            expectRefusal(brick, Self.anywhere, code: .conflict, "is or was part of a volume")
            try check(brick, BrickFlags(reuseBricks: true, allowRootDirectory: true))
            try check(brick, BrickFlags(force: true))
        }
    }

    @Test func check7AcceptsOurOwnVolumeIDFromAnEarlierRun() throws {
        try withFolder { dir in
            try directory(dir).mark(Self.volume)
            try check(dir, Self.anywhere)
            try FileManager.default.createDirectory(
                atPath: dir + "/sub", withIntermediateDirectories: true)
            expectRefusal(
                dir + "/sub", Self.anywhere, code: .conflict, "is or was part of a volume")
        }
    }

    @Test func check8AnotherVolumesBrickIsNeverTaken() throws {
        try withFolder { directory in
            let brick = directory + "/b"
            try FileManager.default.createDirectory(
                atPath: brick, withIntermediateDirectories: true)
            let force = BrickFlags(force: true)
            for other in [brick, directory, brick + "/inside"] {
                expectRefusal(
                    brick, force, others: ["/elsewhere", other], code: .conflict,
                    "of another volume")
            }
            try check(brick, force, others: [directory + "/b2", "/elsewhere"])
        }
    }

    @Test func aSymbolicLinkIsRefusedAndWhereItLeadsNamed() throws {
        try withFolder { directory in
            guard symlink(directory, directory + "/link") == 0 else { throw POSIXError(.EIO) }
            let force = BrickFlags(force: true)
            expectRefusal(
                directory + "/link", force, others: [], code: .invalid,
                "use the directory that it points to")
        }
    }

    /// Overlap is also detected through a different path. GD1 compares real paths too.
    @Test func check8ABrickBelowASymbolicLinkIsTheBrick() throws {
        try withFolder { dir in
            let (brick, link) = (dir + "/real/b", dir + "/link/b")
            for made in [brick, brick + "/sub"] {
                try FileManager.default.createDirectory(
                    atPath: made, withIntermediateDirectories: true)
            }
            guard symlink(dir + "/real", dir + "/link") == 0 else { throw POSIXError(.EIO) }
            // Every brick of a volume has a volume ID.
            try directory(brick).mark(VolumeID(high: 9, low: 9))
            let force = BrickFlags(force: true)
            let pairs = [
                (link, brick), (brick, link), (link + "/sub", brick), (dir, link),
                (link + "/made", brick), (brick + "/sub", link),
            ]
            for (path, other) in pairs {
                expectRefusal(path, force, others: [other], code: .conflict, "of another volume")
                let sibling = #expect(throws: GD2Error.self) {
                    try directory(path).examine(
                        force, volume: Self.volume, others: [],
                        siblings: [try BrickPath(validating: other)])
                }
                #expect(sibling?.message.contains("of the same volume") == true)
            }
            // A name that only shares a prefix is a different directory.
            try check(dir + "/b2", force, others: [link, brick])
        }
    }

    @Test func markingTwiceIsMarkingOnceAndUndoLeavesNothing() throws {
        try withFolder { dir in
            let directory = try directory(dir)
            #expect(directory.problem(Self.volume)?.contains("has no volume ID") == true)
            for _ in 0..<2 { try directory.mark(Self.volume) }
            #expect(attributes(dir) == [Self.volumeID])
            #expect(directory.problem(Self.volume) == nil)
            #expect(directory.problem(Self.other)?.contains("another volume") == true)
            for _ in 0..<2 { directory.undoMark(Self.volume) }
            #expect(attributes(dir).isEmpty)
            #expect(try FileManager.default.contentsOfDirectory(atPath: dir) == [])
        }
    }

    @Test func undoRemovesACreatedDirectoryButNeverFiles() throws {
        try withFolder { dir in
            let brick = dir + "/b"
            try check(brick, BrickFlags(allowRootDirectory: true, createBrickDirectory: true))
            try directory(brick).mark(Self.volume)
            try directory(brick).undoMark(Self.volume)
            #expect(!FileManager.default.fileExists(atPath: brick))

            try FileManager.default.createDirectory(
                atPath: brick, withIntermediateDirectories: true)
            try Data("mine".utf8).write(to: URL(filePath: brick + "/file"))
            try directory(brick).mark(Self.volume)
            try directory(brick).undoMark(Self.volume)
            #expect(attributes(brick).isEmpty)
            #expect(FileManager.default.contents(atPath: brick + "/file") == Data("mine".utf8))
        }
    }

    @Test func undoKeepsAPreexistingDirectory() throws {
        try withFolder { dir in
            let brick = dir + "/b"
            try FileManager.default.createDirectory(
                atPath: brick, withIntermediateDirectories: true)
            try check(brick, BrickFlags(force: true))
            for _ in 0..<2 { try directory(brick).undoMark(Self.volume) }
            try check(brick, BrickFlags(force: true))
            try directory(brick).mark(Self.volume)
            for _ in 0..<2 { try directory(brick).undoMark(Self.volume) }
            #expect(FileManager.default.fileExists(atPath: brick))
            #expect(attributes(brick).isEmpty)
        }
    }

    @Test func undoRemovesACreatedDirectoryThatHasNoVolumeIDYet() throws {
        try withFolder { dir in
            let brick = dir + "/b"
            try check(brick, BrickFlags(force: true))
            try directory(brick).undoMark(Self.volume)
            #expect(!FileManager.default.fileExists(atPath: brick))
        }
    }

    @Test func undoRestoresTheVolumeIDThatForceOverwrote() throws {
        try withFolder { dir in
            let directory = try directory(dir)
            try directory.mark(Self.other)
            for _ in 0..<2 { try directory.mark(Self.volume) }
            #expect(directory.problem(Self.volume) == nil)
            for _ in 0..<2 { directory.undoMark(Self.volume) }
            #expect(directory.problem(Self.other) == nil)
            #expect(attributes(dir) == [Self.volumeID])
        }
    }

    @Test func undoStateIsRemovedBeforeABrickStarts() throws {
        try withFolder { dir in
            let brick = dir + "/b"
            try check(brick, BrickFlags(allowRootDirectory: true, createBrickDirectory: true))
            try directory(brick).mark(Self.other)
            try directory(brick).mark(Self.volume)
            try directory(brick).settle()
            #expect(attributes(brick) == [Self.volumeID])
        }
    }

    @Test func undoKeepsTheIDOfAnotherVolume() throws {
        try withFolder { dir in
            let directory = try directory(dir)
            try directory.mark(Self.other)
            directory.undoMark(Self.volume)
            #expect(directory.problem(Self.other) == nil)
        }
    }

    @Test func unmarkLeavesTheBrickOfAnotherVolumeAlone() throws {
        try withFolder { dir in
            let directory = try directory(dir)
            try directory.mark(Self.volume)
            directory.unmark(VolumeID(high: 99, low: 99))
            #expect(FileManager.default.fileExists(atPath: dir + "/.glusterfs"))
        }
    }

    @Test func unmarkKeepsTheMetadataOfANonEmptyBrickAndDoesNotFollowLinks() throws {
        try withFolder { dir in
            let (brick, outside) = (dir + "/b", dir + "/outside")
            for path in [brick, outside] {
                try FileManager.default.createDirectory(
                    atPath: path, withIntermediateDirectories: true)
            }
            try Data().write(to: URL(filePath: outside + "/precious"))
            let directory = try directory(brick)
            try directory.mark(Self.volume)
            try #require(symlink(outside, brick + "/.glusterfs/link") == 0)
            try Data().write(to: URL(filePath: brick + "/file"))
            directory.unmark(Self.volume)
            #expect(FileManager.default.fileExists(atPath: brick + "/.glusterfs"))
            try FileManager.default.removeItem(atPath: brick + "/file")
            try directory.mark(Self.volume)
            directory.unmark(Self.volume)
            #expect(!FileManager.default.fileExists(atPath: brick + "/.glusterfs"))
            #expect(FileManager.default.fileExists(atPath: outside + "/precious"))
        }
    }
}
