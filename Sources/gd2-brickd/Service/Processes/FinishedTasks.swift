import FoundationEssentials
import GlusterModel
import HostSystem
import StoreAPI

/// Tasks of volumes that processes of this node have done, and what these said at their end. On
/// disk, so that none is done again after a restart.
struct FinishedTasks: Sendable {
    private struct Entry: Codable, Sendable {
        var task: String
        var answer: [String: String]
    }

    /// Nil: in memory only.
    private let path: String?
    /// By kind and volume; the last one of each.
    private var entries: [String: Entry] = [:]

    init(path: String? = nil) {
        self.path = path
        guard let path else { return }
        let stored = attempt("read", path) { try DurableFile.read(path, atMost: Limits.tasksBytes) }
        guard let bytes = stored ?? nil else { return }
        // If it is damaged, tasks are done once more, which does no harm.
        entries = (try? JSONDecoder().decode([String: Entry].self, from: Data(bytes))) ?? [:]
    }

    /// Nil: it is not done.
    func answer(to task: VolumeTask, _ kind: String, of volume: VolumeID) -> [String: String]? {
        guard let entry = entries[Self.key(kind, volume)], entry.task == task.id else { return nil }
        return entry.answer
    }

    /// Forgets those of volumes that are not among `volumes`.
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
