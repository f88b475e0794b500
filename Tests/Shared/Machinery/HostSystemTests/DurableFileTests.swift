import FoundationEssentials
import Glibc
import HostSystem
import TemporaryFolder
import Testing

@Suite struct DurableFileTests {
    @Test func aWrittenFileIsReadBackAndHasMode0600() throws {
        try TemporaryFolder.with { directory in
            let path = directory + "/f"
            #expect(try DurableFile.read(path, atMost: 10) == nil)
            try DurableFile.replace(path, with: [1, 2, 3])
            try DurableFile.replace(path, with: [4])
            #expect(try DurableFile.read(path, atMost: 10) == [4])
            var status = stat()
            #expect(stat(path, &status) == 0 && status.st_mode & 0o777 == 0o600)
            #expect(try FileManager.default.contentsOfDirectory(atPath: directory) == ["f"])
        }
    }

    @Test func anUnreadableFileIsNotTreatedAsMissing() throws {
        try TemporaryFolder.with { directory in
            try DurableFile.replace(directory + "/long", with: [UInt8](repeating: 0, count: 11))
            #expect(throws: FileError(directory + "/long", "read", EFBIG)) {
                try DurableFile.read(directory + "/long", atMost: 10)
            }
            #expect(throws: FileError(directory, "open", EISDIR)) {
                try DurableFile.read(directory, atMost: 10)
            }
            #expect(throws: FileError(directory + "/long/f", "open", ENOTDIR)) {
                try DurableFile.read(directory + "/long/f", atMost: 10)
            }
        }
    }

    @Test func aFailedWriteKeepsTheOldFileAndLeavesNoTemporaryFile() throws {
        try TemporaryFolder.with { directory in
            let path = directory + "/f"
            try DurableFile.replace(path, with: [1])
            try FileManager.default.createDirectory(
                atPath: directory + "/full", withIntermediateDirectories: false)
            #expect(throws: FileError(directory + "/full", "rename", EISDIR)) {
                try DurableFile.replace(directory + "/full", with: [2])
            }
            rmdir(directory + "/full")
            #expect(throws: FileError(directory + "/none/f", "open", ENOENT)) {
                try DurableFile.replace(directory + "/none/f", with: [2])
            }
            #expect(try DurableFile.read(path, atMost: 10) == [1])
            #expect(try FileManager.default.contentsOfDirectory(atPath: directory) == ["f"])
        }
    }
}
