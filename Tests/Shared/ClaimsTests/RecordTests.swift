import Glibc
import HostSystem
import Testing

@testable import Claims

struct RecordTests {
    private struct FullPool: Interruptions {
        let code: Int32

        func pass() throws { throw FileError("trash", "mkdir", code) }
    }

    /// Runs a call that fails with each of `codes`, and then returns 1.
    private func call(failingWith codes: [Int32], linkExists: Bool = true) async throws -> Int? {
        try await Site.with { site in
            let directory = try Directory(site.directory, label: "pool")
            if linkExists { try directory.makeLink("mark".bytes, to: "x".bytes) }
            var left = codes[...]
            return try directory.followingMigration(of: "mark".bytes, "readlink") {
                guard let code = left.popFirst() else { return 1 }
                errno = code
                return -1
            }
        }
    }

    @Test func migratedLinkIsFound() async throws {
        #expect(try await call(failingWith: [ESTALE]) == 1)
        #expect(try await call(failingWith: [ESTALE, ENOENT]) == 1)
    }

    @Test func deletedLinkIsAbsent() async throws {
        #expect(try await call(failingWith: [ESTALE, ENOENT], linkExists: false) == nil)
    }

    @Test func linkThatStaysStaleIsNotAbsent() async {
        let codes = [Int32](repeating: ESTALE, count: Limits.staleTries)
        let kind = await failure { _ = try await call(failingWith: codes, linkExists: false) }
        #expect(kind == .unavailable)
    }

    @Test(arguments: [ENOSPC, EDQUOT])
    func moveToTrashReportsAFullPool(code: Int32) async throws {
        try await Site.with { site in
            let root = try Directory(site.directory, label: "pool")
            let area = PoolArea(.claims, of: "pool", root: root, nil)
            let entry = try area.reserve("k-a", ClaimMark(owner: "driver", name: "a"))
            try area.makeEmptyData(entry.id, uid: nil, gid: nil)
            let full = PoolArea(.claims, of: "pool", root: root, FullPool(code: code))
            let record = TrashedClaim.Record(mark: entry.mark, bytes: 1, deleted: 0, expires: 1)
            let error = try full.moveToTrash(entry.id, record)
            #expect(error?.kind == .noSpace)
        }
    }
}
