import FoundationEssentials
import StoreAPI
import Testing

@testable import StoreService

@Suite struct VerifiedSnapshotsTests {
    @Test func aFileIsReadAgainAfterAChangeOrAnHour() async throws {
        try await TestNode.with { node in
            let (path, cache) = (node.directory + "/1-1-1.db", VerifiedSnapshots())
            let start = Int(Date.now.timeIntervalSince1970)
            func isRead(after seconds: Int) -> Bool {
                var isRead = false
                let found = cache.results(for: [path], nowSeconds: start + seconds) { path in
                    isRead = true
                    return StoreSnapshot(
                        name: "", path: path, created: 1, bytes: 1, revision: 1, digest: "",
                        isDamaged: false, message: "")
                }
                #expect(found.map(\.path) == [path])
                return isRead
            }
            try Data("a".utf8).write(to: URL(filePath: path))
            let reads = [0, 0, 600, 700, 4_200].map(isRead)
            #expect(reads == [true, true, true, false, true])
            try Data("ab".utf8).write(to: URL(filePath: path))
            #expect(isRead(after: 4_300))
        }
    }
}
