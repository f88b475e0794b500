import FoundationEssentials
import GlusterModel
import HostSystem
import StoreAPI

/// The volume tasks that this node's processes have finished, with their results. They are saved to
/// disk, so that no task is repeated after a restart.
struct FinishedTasks: Sendable {
    private struct Entry: Codable, Sendable {
        var task: String
        var answer: [String: String]
    }

    /// If nil, the entries are kept only in memory.
    private let path: String?
    /// The latest entry for each kind and volume.
    private var entries: [String: Entry] = [:]

    init(path: String? = nil) {
        self.path = path
        guard let path else { return }
        let stored = attempt("read", path) { try DurableFile.read(path, atMost: Limits.tasksBytes) }
        guard let bytes = stored ?? nil else { return }
        // If the file is corrupt, tasks are repeated, which is harmless.
        entries = (try? JSONDecoder().decode([String: Entry].self, from: Data(bytes))) ?? [:]
    }

    /// Returns nil if the task has not finished.
    func answer(to task: VolumeTask, _ kind: String, of volume: VolumeID) -> [String: String]? {
        guard let entry = entries[Self.key(kind, volume)], entry.task == task.id else { return nil }
        return entry.answer
    }

    /// Also drops the entries of volumes that are not in `volumes`.
    mutating func add(
        _ answer: [String: String], to task: VolumeTask, _ kind: String, of volume: VolumeID,
        among volumes: some Sequence<VolumeID>
    ) throws {
        let known = Set(volumes.map(\.description))
        entries = entries.filter { key, _ in
            key.split(separator: " ").last.map { known.contains(String($0)) } ?? false
        }
        entries[Self.key(kind, volume)] = Entry(task: task.id, answer: answer)
        if let path { try DurableFile.replace(path, with: RecordCoding.encode(entries)) }
    }

    private static func key(_ kind: String, _ volume: VolumeID) -> String { "\(kind) \(volume)" }
}
