import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickService

/// Only root can set `trusted.*` attributes.
@Suite(.enabled(if: geteuid() == 0)) struct BrickDirectoriesTests {
    private func brick(at root: String) throws -> BrickDirectories {
        try FileManager.default.createDirectory(
            atPath: "\(root)/.glusterfs/00/00", withIntermediateDirectories: true)
        try #require(Xattrs(root).set("trusted.glusterfs.volume-id", to: [1]))
        return try BrickDirectories(BrickPath(validating: root))
    }

    /// Creates a top-level directory as a brick does, and returns its GFID.
    private func add(_ number: UInt64, to root: String, rangeEnd: UInt8 = 255) throws -> String {
        let (id, path) = (VolumeID(high: 0, low: number), "\(root)/\(number)")
        let target = "../../00/00/\(VolumeID(high: 0, low: 1))/\(number)"
        let layout: [UInt8] = RootHandlers.wholeRange.dropLast() + [rangeEnd]
        try #require(mkdir(path, 0o755) == 0)
        try #require(symlink(target, "\(root)/.glusterfs/00/00/\(id)") == 0)
        try #require(Xattrs(path).set("trusted.gfid", to: id.bytes))
        try #require(Xattrs(path).set(RootHandlers.layoutAttribute, to: layout))
        return "\(id)"
    }

    @Test func eachSweepMarksWhatClientsOfOneSetHaveCreated() throws {
        try TemporaryFolder.with(onDisk: true) { root in
            let brick = try brick(at: root)
            var sweep = NewDirectories.Sweep()
            for (number, rangeEnd) in [(UInt64(2), UInt8(255)), (3, 255), (4, 0)] {
                let id = try add(number, to: root, rangeEnd: rangeEnd)
                _ = try sweep.advance(on: brick, for: .seconds(3_600))
                let isMarked = try brick.directory(id)?.file.isMDS()
                #expect(isMarked == (rangeEnd == 255))
            }
        }
    }

    @Test func aSymbolicLinkInPlaceOfADirectoryIsNotFollowed() throws {
        try TemporaryFolder.with(onDisk: true) { root in
            let brick = try brick(at: root)
            let id = try add(2, to: root)
            try #require(rename("\(root)/2", "\(root)/elsewhere") == 0)
            try #require(symlink("elsewhere", "\(root)/2") == 0)
            let path = try brick.directory(id)?.path
            #expect(path == nil)
        }
    }

    @Test func anEmptyMountPointIsNotABrick() throws {
        try TemporaryFolder.with(onDisk: true) { root in
            let path = try BrickPath(validating: root)
            #expect(throws: FileError.self) { _ = try BrickDirectories(path) }
        }
    }
}
