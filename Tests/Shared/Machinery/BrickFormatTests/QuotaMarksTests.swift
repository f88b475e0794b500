import CLinux
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import TemporaryFolder
import Testing

@testable import BrickFormat

struct QuotaMarksTests {
    /// The values come from `getfattr`, after glusterd 10.3 set a limit of 1 GB and 80%.
    @Test func attributesMatchTheGlusterFSFormat() {
        var limits = QuotaLimits(path: "/")
        limits.size = QuotaLimits.Limit(hard: 1 << 30, softPercent: 80)
        let value = limits.attributes["trusted.glusterfs.quota.limit-set"]
        #expect(value == [0, 0, 0, 0, 0x40, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 80])
        #expect(limits.attributes["trusted.glusterfs.quota.limit-objects"] == .some(nil))
        limits.objects = QuotaLimits.Limit(hard: 7)
        let attributes = limits.attributes
        #expect(QuotaLimits(path: "/") { attributes[$0] ?? nil } == limits)
        #expect(QuotaLimits(path: "/") { _ in nil } == nil)
        #expect(QuotaLimits(path: "/") { _ in [1, 2, 3] } == nil)
    }

    @Test func pathsCannotLeaveTheBrick() throws {
        try TemporaryFolder.with { dir in
            for name in ["brick", "brick/a", "brick/a/b c", "outside"] {
                mkdir("\(dir)/\(name)", 0o700)
            }
            symlink("../outside", "\(dir)/brick/out")
            symlink("a", "\(dir)/brick/in")
            mkfifo("\(dir)/brick/fifo", 0o600)
            let root = open("\(dir)/brick", O_RDONLY | O_DIRECTORY)
            defer { close(root) }
            let codes: [String: Int32] = [
                ".": 0, "a": 0, "a//b c/": 0, "a/none": ENOENT, "fifo": ENOTDIR, "out": ENOTDIR,
                "out/": ENOTDIR, "out/.": ENOTDIR, "in/b c": ENOTDIR, "..": EXDEV,
                "a/../../outside": EXDEV, "\(dir)/outside": EXDEV,
                String(repeating: "a/", count: 3_000): ENAMETOOLONG,
            ]
            for (path, expected) in codes {
                let directory = gd2_open_directory_below(root, path)
                let code = directory < 0 ? errno : close(directory)
                #expect(code == expected, "\(path.prefix(40))")
            }
        }
    }

    @Test func anUnreadableBrickIsReportedWithItsErrno() throws {
        try TemporaryFolder.with { directory in
            symlink("loop", "\(directory)/loop")
            let brick = BrickDirectories(try BrickPath(validating: "\(directory)/loop"))
            #expect(throws: FileError("\(directory)/loop", "open", ELOOP)) {
                try brick.gfid(of: "/")
            }
        }
    }

    @Test func aReadErrorIsNotAMissingDirectory() throws {
        try TemporaryFolder.with { directory in
            let brick = BrickDirectories(try BrickPath(validating: directory))
            let (gfid, links) = ("ab12cd34-0000-0000-0000-000000000001", "\(directory)/.glusterfs")
            #expect(!brick.isMissing(gfid))
            try FileManager.default.createDirectory(
                atPath: "\(links)/00/00", withIntermediateDirectories: true)
            symlink("../../..", "\(links)/00/00/\(BrickDirectories.root)")
            #expect(brick.isMissing(gfid))
            #expect(!brick.isMissing(BrickDirectories.root))
            symlink("ab", "\(links)/ab")
            #expect(!brick.isMissing(gfid))
        }
    }

    @Test func aDirectoryIsFoundByItsGfid() throws {
        try TemporaryFolder.with { directory in
            let (home, ann) = (
                "ab12cd34-0000-0000-0000-000000000001", "ab12cd34-0000-0000-0000-000000000002"
            )
            let links = "\(directory)/.glusterfs/ab/12"
            try FileManager.default.createDirectory(
                atPath: links, withIntermediateDirectories: true)
            symlink("../../00/00/\(BrickDirectories.root)/home", "\(links)/\(home)")
            symlink("../../ab/12/\(home)/ann b", "\(links)/\(ann)")
            symlink("/etc/passwd", "\(links)/ab12cd34-0000-0000-0000-000000000003")
            let directories = BrickDirectories(try BrickPath(validating: directory))
            #expect(directories.path(of: ann) == "/home/ann b")
            #expect(directories.path(of: BrickDirectories.root) == "/")
            #expect(directories.path(of: "ab12cd34-0000-0000-0000-000000000003") == nil)
            #expect(directories.path(of: "ab12cd34-0000-0000-0000-000000000004") == nil)
            #expect(directories.path(of: "../../../x") == nil)
            #expect(try directories.gfid(of: "/none").isEmpty)
            let id: [UInt8] = [0xab, 0x12, 0xcd, 0x34] + (0..<11).map { _ in 0 } + [2]
            #expect(BrickDirectories.text(id) == ann)
        }
    }
}
