import Crypto
import Formats
import FoundationEssentials
import Glibc
import GlusterModel
import HostSystem
import StoreAPI

/// Why a mirror's cache file could not be used.
enum ViewFileError: Error, CustomStringConvertible {
    case damaged(String)

    var description: String {
        switch self {
        case .damaged(let why): "the file is damaged: \(why)"
        }
    }
}

/// The file of a mirror's last complete view: a line with the format and the SHA-256 of the rest,
/// then JSON. It is replaced atomically, so a crash leaves the old or the new one. A large view is
/// a ``ViewLog`` instead.
struct ViewFile: Sendable {
    let path: String
    /// A file saved with other prefixes is missing keys. It is used until a full reload.
    let prefixes: @Sendable (StoreKeys) -> [String]
    private static let format = "gd2-view-1"

    private struct Contents: Codable {
        var identity: StoreIdentity
        var revision: Int64
        var prefixes: [String]
        var values: [Entry]
    }

    private struct Entry: Codable {
        var key: String
        var value: Data
        var created: Int64
        var modified: Int64
    }

    func load() throws -> MirrorView? {
        guard let bytes = try DurableFile.read(path, atMost: Limits.fileBytes) else { return nil }
        if bytes.starts(with: ViewLog.format) {
            let (view, listed) = try ViewLog.read(bytes)
            var known = view
            if view.identity.map({ prefixes($0.keys) }) != listed { known.revision = 0 }
            return known
        }
        let data = Data(bytes)
        guard let end = data.firstIndex(of: UInt8(ascii: "\n")) else {
            throw ViewFileError.damaged("the header line is missing")
        }
        let body = data[data.index(after: end)...]
        let header = String(decoding: data[..<end], as: UTF8.self)
        guard header == Self.header(of: body) else {
            throw ViewFileError.damaged("its checksum does not match the header \"\(header)\"")
        }
        let contents = try JSONDecoder().decode(Contents.self, from: Data(body))
        let values = contents.values.map { entry in
            KeyValue(
                key: entry.key, value: Array(entry.value), createRevision: entry.created,
                modRevision: entry.modified)
        }
        let isWhole = contents.prefixes == prefixes(contents.identity.keys)
        return MirrorView(
            identity: contents.identity, revision: isWhole ? contents.revision : 0,
            values: MirroredValues(values))
    }

    /// Saves `view`, which covers `prefixes`. `changed` lists the keys that differ from the file;
    /// nil rewrites the whole file. Returns what remains of `appendBudget`, in bytes.
    func save(
        _ view: MirrorView, of prefixes: [String], changed: Set<String>?, appendBudget: Int
    ) throws -> Int {
        guard view.values.count >= Limits.keysLogged else {
            try saveSmall(view, of: prefixes)
            return 0
        }
        if let changed, appendBudget > 0 {
            let block = try ViewLog.block(view, prefixes, keys: changed)
            try DurableFile.append(path, block)
            return appendBudget - block.count
        }
        let block = try ViewLog.block(view, prefixes, keys: nil)
        try DurableFile.replace(path, with: ViewLog.format + block)
        return block.count / 2
    }

    private func saveSmall(_ view: MirrorView, of prefixes: [String]) throws {
        guard let identity = view.identity else { return }
        let entries = view.values.all.sorted { $0.key < $1.key }.map { value in
            Entry(
                key: value.key, value: Data(value.value), created: value.createRevision,
                modified: value.modRevision)
        }
        let body = try JSONEncoder().encode(
            Contents(
                identity: identity, revision: view.revision, prefixes: prefixes,
                values: entries))
        try DurableFile.replace(path, with: Array("\(Self.header(of: body))\n".utf8) + body)
    }

    private static func header(of body: Data) -> String {
        "\(format) \(SHA256.hash(data: body).hexadecimal)"
    }
}
