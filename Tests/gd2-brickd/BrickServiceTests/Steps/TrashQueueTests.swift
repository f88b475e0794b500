import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import Logging
import TemporaryFolder
import TestTiming
import Testing

@testable import BrickService

/// Files that are removed in the background after a delete request has returned.
@Suite struct TrashQueueTests {
    private static let volume = VolumeID(high: 1, low: 1)

    private func withFolder(_ body: (String) async throws -> Void) async throws {
        try await TemporaryFolder.with(onDisk: true, body)
    }

    private func make(_ path: String) throws {
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
    }

    @Test(.enabled(if: geteuid() == 0, "trusted extended attributes need root"))
    func aUsedBrickIsFreedImmediatelyAndItsDirectoriesAreQueued() async throws {
        try await withFolder { dir in
            let directory = BrickDirectory(path: try BrickPath(validating: dir))
            try directory.mark(Self.volume)
            try make(dir + "/.glusterfs/00/01")
            var given: [String] = []
            directory.unmark(Self.volume) { given.append($0) }
            #expect(given == ["\(dir)/.gd2-removed-\(Self.volume)"])
            #expect(directoryEntries(dir) == [".gd2-removed-\(Self.volume)"])
            // Repeat, as after a crash. The volume ID is gone, and the remains are queued again.
            directory.unmark(Self.volume) { FileTree.remove($0) }
            #expect(directoryEntries(dir)?.isEmpty == true)
        }
    }

    @Test func resumesEarlierRemovalsAndIgnoresACorruptEntry() async throws {
        try await withFolder { directory in
            let left = directory + "/brick/.gd2-removed-\(Self.volume)"
            let (notes, precious) = (directory + "/notes", directory + "/precious")
            for path in [left + "/00/01", notes, precious] { try make(path) }
            try Data(left.utf8).write(to: URL(filePath: notes + "/1"))
            try Data(precious.utf8).write(to: URL(filePath: notes + "/2"))
            let removals = TrashQueue(directory: notes, log: Logger(label: "test"))
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await removals.run() }
                try await until { directoryEntries(notes)?.isEmpty != false }
                group.cancelAll()
            }
            #expect(!FileTree.exists(left))
            #expect(directoryEntries(notes)?.isEmpty == true)
            #expect(FileTree.exists(precious))
        }
    }
}
