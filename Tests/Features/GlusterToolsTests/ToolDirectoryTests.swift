import Glibc
import TemporaryFolder
import Testing

@testable import FeatureNode

@Suite struct ToolDirectoryTests {
    @Test func rejectsLinksAndLargeOrWritableFiles() throws {
        try TemporaryFolder.with { root in
            let files = ToolDirectory(root: root)
            try files.write("text", to: "file", in: ["a"])
            let text = try files.read("file", in: ["a"], atMost: 4)
            #expect(text == "text")
            #expect(throws: (any Error).self) { try files.read("file", in: ["a"], atMost: 3) }
            symlink("a", root + "/b")
            symlink("file", root + "/a/link")
            #expect(throws: (any Error).self) { try files.read("link", in: ["a"], atMost: 4) }
            #expect(throws: (any Error).self) { try files.write("", to: "file", in: ["b"]) }
            try files.write("other", to: "link", in: ["a"])
            let unchanged = try files.read("file", in: ["a"], atMost: 4)
            #expect(unchanged == "text")
            chmod(root + "/a/file", 0o660)
            #expect(throws: (any Error).self) { try files.read("file", in: ["a"], atMost: 4) }
        }
    }

    @Test func refusesACommandThatStartedBeforeAReboot() throws {
        try TemporaryFolder.with { root in
            let durable = ToolDirectory(root: root + "/state")
            let before = ToolDirectory(root: root + "/first-boot")
            let after = ToolDirectory(root: root + "/second-boot")
            try before.recordStart(of: "a", durable: durable)
            try before.recordStart(of: "a", durable: durable)
            #expect(throws: (any Error).self) { try after.recordStart(of: "a", durable: durable) }
            try after.recordStart(of: "b", durable: durable)
        }
    }

    @Test func rejectsExpiredFiles() throws {
        try TemporaryFolder.with { root in
            let files = ToolDirectory(root: root)
            try files.write("text", to: "file")
            let text = try files.read("file", atMost: 4, sinceMs: 1_000)
            #expect(text == "text")
            #expect(throws: (any Error).self) { try files.read("file", atMost: 4, sinceMs: .max) }
        }
    }
}
