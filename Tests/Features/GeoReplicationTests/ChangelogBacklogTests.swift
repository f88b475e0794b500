import FoundationEssentials
import GlusterModel
import TemporaryFolder
import Testing

@testable import FeatureNode

struct ChangelogBacklogTests {
    @Test func theBacklogStartsAtTheFirstUncopiedChangelog() throws {
        try TemporaryFolder.with { root in
            let backlog = ChangelogBacklog(try BrickPath(validating: root))
            func start(after seconds: UInt32, fraction: UInt8 = 0) -> Int {
                let position = withUnsafeBytes(of: seconds.bigEndian) { Array($0) }
                return backlog.start(after: position + [0, 0, 0, fraction], now: -1)
            }
            #expect(start(after: 0) == -1)
            for (day, time) in [("2023/11/14", 1_700_000_000), ("2024/03/09", 1_710_000_000)] {
                let directory = "\(root)/.glusterfs/changelogs/\(day)"
                try FileManager.default.createDirectory(
                    atPath: directory, withIntermediateDirectories: true)
                try Data().write(to: URL(filePath: "\(directory)/CHANGELOG.\(time)"))
            }
            #expect(backlog.start(after: [], now: -1) == 1_700_000_000)
            #expect(start(after: 1_699_999_990) == 1_700_000_000)
            #expect(start(after: 1_699_999_990, fraction: 1) == 1_710_000_000)
            #expect(start(after: 1_699_999_999) == 1_710_000_000)
            #expect(start(after: 1_709_999_999) == -1)
        }
    }
}
