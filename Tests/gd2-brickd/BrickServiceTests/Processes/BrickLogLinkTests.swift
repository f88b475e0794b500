import FoundationEssentials
import TemporaryFolder
import Testing

@testable import BrickService

struct BrickLogLinkTests {
    @Test func linkingAndUnlinkingLoseNoLog() throws {
        try TemporaryFolder.with { root in
            let (log, shared) = (root + "/a.log", root + "/shared-8000000000000001.log")
            func text(_ path: String) -> String? {
                try? String(contentsOfFile: path, encoding: .utf8)
            }
            try Data("own".utf8).write(to: URL(filePath: log))
            try Data("shared".utf8).write(to: URL(filePath: shared))
            BrickLogLink.remove(at: log)
            #expect(text(log) == "own")
            for _ in 1...2 { BrickLogLink.create(at: log, to: shared, unixSeconds: 5) }
            #expect(text(log) == "shared" && text(log + ".5") == "own")
            BrickLogLink.remove(at: log)
            #expect(text(log) == nil && text(shared) == "shared")
        }
    }
}
