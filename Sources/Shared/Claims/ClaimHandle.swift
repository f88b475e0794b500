import GlusterModel

/// Identifies the storage of a claim. Handles come from users, so every part is validated. The ID
/// or nonce keeps a stale handle from matching a later claim with the same name.
package enum ClaimHandle: Hashable, Sendable, CustomStringConvertible {
    /// `NAME` or `NAME/PATH`: a volume that the plugin did not create.
    case existing(volume: String, path: String)
    /// `volume:NAME:ID`.
    case volume(name: String, id: String)
    /// `directory:POOL:KEY:NONCE`.
    case directory(EntryID)

    package init?(_ text: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        if parts.count == 3, parts[0] == "volume", parts[1].isPlainName, parts[2].isPlainName {
            self = .volume(name: parts[1], id: parts[2])
        } else if parts[0] == "directory", let id = EntryID(parts.dropFirst()) {
            self = .directory(id)
        } else {
            // Splits bytes, because a combining accent would hide a slash in a character.
            let names = text.utf8.split(separator: UInt8(ascii: "/"))
                .map { String(decoding: $0, as: UTF8.self) }
            guard let volume = names.first, volume.isPlainName, !text.utf8.contains(0),
                !names.contains(".."), !names.contains(".")
            else { return nil }
            self = .existing(volume: volume, path: names.dropFirst().joined(separator: "/"))
        }
    }

    package var description: String {
        switch self {
        case .existing(let volume, let path): path.isEmpty ? volume : "\(volume)/\(path)"
        case .volume(let name, let id): "volume:\(name):\(id)"
        case .directory(let id): "directory:\(id.pool):\(id.key):\(id.nonce)"
        }
    }

    /// The volume that holds the files. After a rename, this is a former name, which still mounts.
    package var volume: String {
        switch self {
        case .existing(let name, _), .volume(let name, _): name
        case .directory(let id): id.pool
        }
    }

    /// The directory that holds the files, relative to the volume's root.
    package var path: String {
        switch self {
        case .existing(_, let path): path
        case .volume: ""
        case .directory(let id): id.dataPath(in: .claims)
        }
    }
}

/// Identifies a snapshot of a claim.
package enum SnapshotHandle: Hashable, Sendable, CustomStringConvertible {
    /// `snapshot:VOLUME:NAME:ID`: a gd2 snapshot, with the start of its ID.
    case snapshot(volume: String, name: String, id: String)
    /// `copy:POOL:KEY:NONCE`: a copy of a directory claim.
    case copy(EntryID)

    package init?(_ text: String) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard let id = EntryID(parts.dropFirst()) else { return nil }
        switch parts[0] {
        case "snapshot": self = .snapshot(volume: id.pool, name: id.key, id: id.nonce)
        case "copy": self = .copy(id)
        default: return nil
        }
    }

    package var description: String {
        switch self {
        case .snapshot(let volume, let name, let id): "snapshot:\(volume):\(name):\(id)"
        case .copy(let id): "copy:\(id.pool):\(id.key):\(id.nonce)"
        }
    }
}

/// The location of a claim or a snapshot in a pool.
package struct EntryID: Hashable, Sendable {
    /// The directories at the top of a pool.
    enum Area: String { case claims, snapshots }

    let pool: String
    let key: String
    let nonce: String

    init?(_ parts: ArraySlice<String>) {
        guard parts.count == 3, parts.allSatisfy(\.isPlainName) else { return nil }
        let parts = Array(parts)
        (pool, key, nonce) = (parts[0], parts[1], parts[2])
    }

    var directoryName: String { "\(key).\(nonce)" }

    func dataPath(in area: Area) -> String { "\(area.rawValue)/\(directoryName)/data" }
}

extension String {
    /// Whether this is a valid volume name, and therefore also a safe file name and argument.
    var isPlainName: Bool { (try? VolumeName(validating: self)) != nil }
}
