import Glibc
import HostSystem
import TemporaryFolder
import Testing

@Suite struct DirectoryReaderTests {
    @Test func listsEverythingExceptDotAndDotDot() throws {
        try TemporaryFolder.with { directory in
            let names = ["...", ".a", String(repeating: "x", count: 255)]
            for name in names { mkdir("\(directory)/\(name)", 0o700) }
            let reader = try #require(DirectoryReader(directory))
            let entries = Array(reader)
            #expect(entries.map(\.text).sorted() == names)
            for entry in entries { #expect(entry.type == DT_DIR || entry.type == DT_UNKNOWN) }
            #expect(reader.hasFailed() == false)
        }
    }

    @Test func keepsNamesThatAreNotUTF8() throws {
        try TemporaryFolder.with { directory in
            let path: [UInt8] = Array(directory.utf8) + [47, 0xff, 97]
            mkdir(path + [0], 0o700)
            defer { rmdir(path + [0]) }
            let entry = DirectoryReader(directory)?.next()
            #expect(entry?.name == [0xff, 97])
            #expect(entry?.text == "\u{fffd}a")
            #expect(DirectoryReader(bytes: path) != nil)
        }
    }

    @Test func stoppingEarlyIsNotAFailure() throws {
        try TemporaryFolder.with { directory in
            for name in ["a", "b"] { mkdir("\(directory)/\(name)", 0o700) }
            let reader = try #require(DirectoryReader(directory))
            #expect(reader.next() != nil)
            #expect(faccessat(reader.descriptor, "b", F_OK, 0) == 0)
            #expect(reader.hasFailed() == false)
        }
    }

    @Test func failuresSetErrno() throws {
        try TemporaryFolder.with { directory in
            let (missing, openCode) = (DirectoryReader(directory + "/missing"), errno)
            #expect(missing == nil && openCode == ENOENT)
            // Reading fails once the descriptor refers to a regular file.
            let reader = try #require(DirectoryReader(directory))
            let file = creat(directory + "/file", 0o600)
            defer { close(file) }
            dup2(file, reader.descriptor)
            #expect(reader.next() == nil)
            errno = 0
            let (hasFailed, readCode) = (reader.hasFailed(), errno)
            #expect(hasFailed && readCode != 0)
        }
    }
}
