import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import Logging
import ServiceLifecycle

/// Removes folders in the background. A brick that ran has hundreds of them, and removing them
/// would take most of the time of a delete. A note on disk for each lets a restart continue.
struct TrashQueue: Service {
    private let folder: String
    private let log: Logger
    private let paths: AsyncStream<Note>
    private let continuation: AsyncStream<Note>.Continuation

    private struct Note {
        var path: String
        var file: String
    }

    /// `folder`: for the notes.
    init(folder: String, log: Logger) {
        self.folder = folder
        self.log = log
        (paths, continuation) = AsyncStream.makeStream(
            of: Note.self, bufferingPolicy: .bufferingOldest(Limits.removalsWaiting))
    }

    /// Removes it later, or at once if it can't be noted or too many are waiting.
    func remove(_ path: String) {
        var generator = SystemRandomNumberGenerator()
        let file = "\(folder)/\(TransactionID(using: &generator))"
        let isNoted =
            attempt("write", file) {
                try Data(path.utf8).write(to: URL(filePath: file), options: .atomic)
            } != nil
        let note = Note(path: path, file: file)
        guard isNoted, case .enqueued = continuation.yield(note) else { return carryOut(note) }
    }

    func run() async throws {
        logged("mkdir", folder, mkdir(folder, 0o700))
        await cancelWhenGracefulShutdown {
            await removeLeftOver()
            for await note in paths { await remove(note) }
        }
    }

    /// Removes what an earlier run noted.
    @concurrent private func removeLeftOver() async {
        for name in directoryEntries(folder) ?? [] {
            let file = "\(folder)/\(name)"
            guard let data = fileContents(file) else { continue }
            carryOut(Note(path: String(decoding: data, as: UTF8.self), file: file))
        }
    }

    @concurrent private func remove(_ note: Note) async { carryOut(note) }

    private func carryOut(_ note: Note) {
        // A damaged note must not remove anything else.
        if let name = note.path.split(separator: "/").last,
            name.hasPrefix(BrickDirectory.removed)
        {
            FileTree.remove(note.path)
            log.debug("folder removed", metadata: ["folder": "\(note.path)"])
        }
        logged("unlink", note.file, unlink(note.file))
    }
}
