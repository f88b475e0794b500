import FoundationEssentials
import Glibc
import HostSystem
import TemporaryFolder
import Testing

@testable import Claims

@Suite struct TreeTests {
    @Test func aCopyKeepsLinksModesHolesAndOddNames() throws {
        try TemporaryFolder.with(onDisk: true) { path in
            let top = try Directory(path, label: "")
            let source = try top.makeChild("a".bytes, mode: 0o750)
            let odd: [UInt8] = [0xff, UInt8(ascii: "\n")]
            try source.makeChild(odd, mode: 0o700).setAttribute("user.note", to: "x")
            try source.makeLink("out".bytes, to: path.bytes)
            let content = Data("start".utf8) + Data(count: 3 << 20)
            try content.write(to: URL(filePath: path + "/a/file"))
            try #require(link(path + "/a/file", path + "/a/hard") == 0)
            try #require(
                chmod(path + "/a/file", 0o604) == 0 && mkfifo(path + "/a/pipe", 0o600) == 0)

            let target = try top.makeChild("b".bytes, mode: 0o700)
            try TreeCopy.copy(source, to: target)
            #expect(try Set(target.names()) == Set(source.names()))
            #expect(try target.link("out".bytes) == path.bytes)
            #expect(try target.child(odd)?.attribute("user.note") == "x")
            #expect(FileManager.default.contents(atPath: path + "/b/file") == content)
            #expect(FileStatus(path + "/b/file") == FileStatus(path + "/b/hard"))
            var (old, new) = (stat(), stat())
            try #require(stat(path + "/a/file", &old) == 0 && stat(path + "/b/file", &new) == 0)
            #expect(new.st_mode == old.st_mode && new.st_mtim.tv_nsec == old.st_mtim.tv_nsec)
            #expect(new.st_blocks * 512 < 2 << 20)
            for name in ["a", "b"] { try top.removeTree(name.bytes) }
        }
    }

    @Test func aTreeDeeperThanAnyPathCanBeRemoved() throws {
        try TemporaryFolder.with { path in
            let top = try Directory(path, label: "")
            var deepest = try top.makeChild("a".bytes, mode: 0o700)
            for _ in 0..<300 { deepest = try deepest.makeChild(String.nonce().bytes, mode: 0o700) }
            try top.removeTree("a".bytes)
            #expect(try top.names() == [])
        }
    }

    @Test func aHungCallTakesOneThreadAndDelaysNoOther() async throws {
        var ends: [Int32] = [0, 0]
        try #require(pipe(&ends) == 0)
        let (input, subject) = (ends[0], String.nonce())
        defer { close(ends[1]) }
        for limit in [Duration.milliseconds(1), .seconds(3_600)] {
            let kind = await failure {
                try await BlockingWork.run(on: subject, within: limit, isExclusive: true) {
                    var byte: UInt8 = 0
                    _ = read(input, &byte, 1)
                    close(input)
                }
            }
            #expect(kind == .unavailable)
        }
        #expect(try await BlockingWork.run(on: "other") { 7 } == 7)
    }
}
