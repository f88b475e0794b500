import FoundationEssentials
import Glibc
import HelperProgram
import HostSystem

/// Prevents etcd 3.6 from starting on incompatible data.
///
/// etcd 3.5.1 to 3.5.19 do not write the promotion of a learner to the part of the data that 3.6
/// reads (etcd's pull requests 19563, 20797 and 20995), and every gd2 voter except the first is a
/// promoted learner. 3.5.26 repairs this at startup. 3.6 cannot use data from 3.4 either.
struct EtcdUpgrade {
    static let safe = EtcdVersion(3, 5, 26)
    private static let strict = EtcdVersion(3, 6, 0)

    /// The etcd version that ran last, and its data directory.
    struct Note: Codable, Equatable {
        var version: String
        var binary: Binary
        var directory: String

        private enum CodingKeys: String, CodingKey {
            case version, binary
            case directory = "folder"
        }
    }

    /// Detects that a binary was replaced, without running it.
    struct Binary: Codable, Equatable {
        var path: String
        var bytes: Int
        var changed: Int
    }

    private let path: String
    private var note: Note?
    private var known: (binary: Binary, version: EtcdVersion)?

    init(stateDirectory: String) {
        path = stateDirectory + "/etcd.version"
        let bytes = try? DurableFile.read(path, atMost: 4_096)
        note = bytes.flatMap { try? JSONDecoder().decode(Note.self, from: Data($0)) }
        if let note, let version = EtcdVersion(note.version) { known = (note.binary, version) }
    }

    /// Returns why the etcd of `role` must not start. An unknown version is allowed to start.
    mutating func refusal(_ role: RoleFile) async -> String? {
        guard let directory = role.dataDirectory, let version = await version(of: role.binary)
        else {
            return nil
        }
        let reason = Self.refusal(
            from: note, to: version, directory: directory, hasData: EtcdData.isThere(directory))
        guard reason == nil, let binary = known?.binary else { return reason }
        let next = Note(version: "\(version)", binary: binary, directory: directory)
        if next != note, let bytes = try? JSONEncoder().encode(next) {
            // Ignore a failed write. On a full disk, etcd reports a more useful error.
            try? DurableFile.replace(path, with: Array(bytes))
            note = next
        }
        return nil
    }

    static func refusal(
        from note: Note?, to next: EtcdVersion, directory: String, hasData: Bool
    ) -> String? {
        guard hasData, next >= strict else { return nil }
        // A data directory that no etcd has used yet was restored by this version's tool.
        if let note, note.directory != directory { return nil }
        let last = note.flatMap { EtcdVersion($0.version) }
        if let last, last >= safe { return nil }
        return "cannot start etcd \(next): the data was written by etcd "
            + (last.map { "\($0)" } ?? "3.5.25 or older")
            + ". Before you upgrade to 3.6, install etcd \(safe) or a later 3.5 release "
            + "on all etcd voters, one at a time (see docs/operators/upgrade.md). "
            + "Bricks and mounts are not affected"
    }

    private mutating func version(of binary: String) async -> EtcdVersion? {
        let path = URL(filePath: binary).resolvingSymlinksInPath().path
        guard let file = try? FileManager.default.attributesOfItem(atPath: path) else { return nil }
        let changed = (file[.modificationDate] as? Date)?.timeIntervalSince1970 ?? 0
        let mark = Binary(
            path: binary, bytes: Int(file[.size] as? UInt ?? 0), changed: Int(changed))
        if let known, known.binary == mark { return known.version }
        let etcd = HelperProgram(
            path: binary, environment: [:], time: .seconds(10), outputBytes: 64 << 10)
        guard let output = try? await etcd.run(["--version"], errors: .discarded),
            let version = EtcdVersion(output: String(decoding: output.output, as: UTF8.self))
        else { return nil }
        known = (mark, version)
        return version
    }
}
