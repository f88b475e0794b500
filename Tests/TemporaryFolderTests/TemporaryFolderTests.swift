import FoundationEssentials
import Glibc
import TestTiming
import Testing

@testable import TemporaryFolder

@Suite struct TemporaryFolderTests {
    @Test(arguments: [false, true])
    func removesTheDirectoryAndItsContentsIfTheBodyThrows(onDisk: Bool) throws {
        var directory = ""
        #expect(throws: CancellationError.self) {
            try TemporaryFolder.with(onDisk: onDisk) { path in
                directory = path
                try FileManager.default.createDirectory(
                    atPath: path + "/a/b", withIntermediateDirectories: true)
                throw CancellationError()
            }
        }
        #expect(directory.contains("/gd2-") && !FileManager.default.fileExists(atPath: directory))
    }

    @Test func removesTheDirectoryWhileAnotherThreadCreatesFiles() async throws {
        var directory = ""
        try await withThrowingDiscardingTaskGroup { group in
            try await TemporaryFolder.with { path in
                directory = path
                group.addTask { await Self.fill(path) }
                try await until { FileManager.default.fileExists(atPath: path + "/0") }
            }
        }
        #expect(!FileManager.default.fileExists(atPath: directory))
    }

    /// Even root cannot remove entries from /proc.
    @Test func reportsADirectoryThatCannotBeRemoved() {
        #expect(TemporaryFolder.remove("/proc/tty", limit: .milliseconds(50)) != nil)
    }

    @concurrent private static func fill(_ directory: String) async {
        for number in 0..<5_000 {
            let descriptor = open("\(directory)/\(number)", O_WRONLY | O_CREAT, 0o600)
            guard descriptor >= 0 else { return }
            close(descriptor)
        }
    }
}
