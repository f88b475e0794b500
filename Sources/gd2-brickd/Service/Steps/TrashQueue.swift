import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import Logging
import ServiceLifecycle

/// Removes directories in the background. A used brick has hundreds of them, and removing them
/// would dominate the time to delete a volume. Each is recorded on disk, so that removal resumes
/// after a restart.
struct TrashQueue: Service {
    private let directory: String
    private let log: Logger
    private let paths: AsyncStream<Note>
    private let continuation: AsyncStream<Note>.Continuation

    private struct Note {
        var path: String
        var file: String
    }

    /// `directory` is the directory for the records.
    init(directory: String, log: Logger) {
        self.directory = directory
        self.log = log
        (paths, continuation) = AsyncStream.makeStream(
            of: Note.self, bufferingPolicy: .bufferingOldest(Limits.removalsWaiting))
    }

    /// Queues `path` for removal. Removes it immediately if it cannot be recorded or the queue is
    /// full.
    func remove(_ path: String) {
        var generator = SystemRandomNumberGenerator()
        let file = "\(directory)/\(TransactionID(using: &generator))"
        let isNoted =
            attempt("write", file) {
                try Data(path.utf8).write(to: URL(filePath: file), options: .atomic)
            } != nil
        let note = Note(path: path, file: file)
        guard isNoted, case .enqueued = continuation.yield(note) else { return execute(note) }
    }

    func run() async throws {
        logged("mkdir", directory, mkdir(directory, 0o700))
        await cancelWhenGracefulShutdown {
            await removeLeftOver()
            for await note in paths { await remove(note) }
        }
    }

    /// Removes the directories that an earlier run queued.
    @concurrent private func removeLeftOver() async {
        for name in directoryEntries(directory) ?? [] {
            let file = "\(directory)/\(name)"
            guard let data = fileContents(file) else { continue }
            execute(Note(path: String(decoding: data, as: UTF8.self), file: file))
        }
    }

    @concurrent private func remove(_ note: Note) async { execute(note) }

    private func execute(_ note: Note) {
        // A corrupt record must not cause anything else to be removed.
        if let name = note.path.split(separator: "/").last,
            name.hasPrefix(BrickDirectory.removed)
        {
            FileTree.remove(note.path)
            log.debug("directory removed", metadata: ["path": "\(note.path)"])
        }
        logged("unlink", note.file, unlink(note.file))
    }
}
