import FoundationEssentials
import Glibc
import HelperProgram
import HostSystem

/// Keeps etcd 3.6 from data that it would not understand.
///
/// etcd 3.5.1 to 3.5.19 don't write the promotion of a learner into the part of the data that 3.6
/// reads (etcd's pull requests 19563, 20797 and 20995); gd2 makes every voter but the first one so.
/// 3.5.26 writes it at its start. Neither does 3.6 take over data of 3.4.
struct EtcdUpgrade {
    static let safe = EtcdVersion(3, 5, 26)
    private static let strict = EtcdVersion(3, 6, 0)

    /// What ran last, and with which data.
    struct Note: Codable, Equatable {
        var version: String
        var binary: Binary
        var folder: String
    }

    /// Tells whether a program was replaced, without running it.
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

    /// Why the etcd of `role` is not started; a version that can't be told is not held up.
    mutating func refusal(_ role: RoleFile) async -> String? {
        guard let folder = role.dataFolder, let version = await version(of: role.binary) else {
            return nil
        }
        let reason = Self.refusal(
            from: note, to: version, folder: folder, hasData: EtcdData.isThere(folder))
        guard reason == nil, let binary = known?.binary else { return reason }
        let next = Note(version: "\(version)", binary: binary, folder: folder)
        if next != note, let bytes = try? JSONEncoder().encode(next) {
            // On a full disk it stays unsaid, and etcd tells better what it lacks.
            try? DurableFile.replace(path, with: Array(bytes))
            note = next
        }
        return nil
    }

    static func refusal(
        from note: Note?, to next: EtcdVersion, folder: String, hasData: Bool
    ) -> String? {
        guard hasData, next >= strict else { return nil }
        // Data that no etcd has run with yet was restored by the tool of this one.
        if let note, note.folder != folder { return nil }
        let last = note.flatMap { EtcdVersion($0.version) }
        if let last, last >= safe { return nil }
        return "etcd \(next) cannot take over the data of etcd "
            + (last.map { "\($0)" } ?? "3.5.25 and older")
            + ": install etcd \(safe) or a later 3.5 on all voters, one after the other, and only "
            + "then 3.6 (docs/operators/nodes.md, \"Upgrade\"). Bricks and mounts go on"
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
        guard let said = try? await etcd.run(["--version"], errors: .discarded),
            let version = EtcdVersion(output: String(decoding: said.output, as: UTF8.self))
        else { return nil }
        known = (mark, version)
        return version
    }
}
