import BrickFormat
import FoundationEssentials
import Glibc
import GlusterModel
import TemporaryFolder
import Testing

@Suite struct FileNamesTests {
    /// `.glusterfs/XX/YY/ID` is a link to the parent's ID and the directory's name.
    @Test func resolvesDirectoryPathsThroughTheirParents() throws {
        try TemporaryFolder.with { directory in
            let ids = ["a", "b", "c"].map { $0 + "0000000-0000-4000-8000-000000000000" }
            let root = "00000000-0000-0000-0000-000000000001"
            // The last one is its own parent, as on a damaged brick.
            for (id, parent, name) in [
                (ids[0], root, "top"), (ids[1], ids[0], "üb er"), (ids[2], ids[2], "loop"),
            ] {
                let place = "\(directory)/.glusterfs/\(id.prefix(2))/00"
                try FileManager.default.createDirectory(
                    atPath: place, withIntermediateDirectories: true)
                let target = "../../\(parent.prefix(2))/\(parent.dropFirst(2).prefix(2))"
                try FileManager.default.createSymbolicLink(
                    atPath: "\(place)/\(id)",
                    withDestinationPath: "\(target)/\(parent)/\(name)")
            }
            var names = FileNames(try BrickPath(validating: directory))
            #expect(names.path(of: ids[1]) == "/top/üb er" && names.path(of: ids[0]) == "/top")
            #expect(names.path(of: root) == "/" && names.path(of: ids[2]) == nil)
            #expect(names.path(of: "d" + ids[0].dropFirst()) == nil)
        }
    }

    /// The names are Latin-1's ü, and a combining acute accent.
    @Test(arguments: [[0xFC], [0xCC, 0x81]] as [[UInt8]])
    func setsAnAttributeOfADirectoryWithAnUnusualName(_ name: [UInt8]) throws {
        try TemporaryFolder.with(onDisk: true) { directory in
            let id = "00000000-0000-4000-8000-000000000002"
            let place = "\(directory)/.glusterfs/00/00"
            func named(below parent: String) -> [CChar] {
                (Array(parent.utf8) + name + [0]).map { CChar(truncatingIfNeeded: $0) }
            }
            try FileManager.default.createDirectory(
                atPath: place, withIntermediateDirectories: true)
            try #require(mkdir(named(below: "\(directory)/"), 0o700) == 0)
            defer { rmdir(named(below: "\(directory)/")) }
            try #require(symlink("../../..", "\(place)/\(FileNames.rootID)") == 0)
            let target = named(below: "../../00/00/\(FileNames.rootID)/")
            try #require(symlink(target, "\(place)/\(id)") == 0)
            var names = FileNames(try BrickPath(validating: directory))
            names.setAttribute("user.mark", to: [1], ofDirectory: id)
            let value = try names.attribute("user.mark", of: id)
            #expect(value == [1])
        }
    }
}
