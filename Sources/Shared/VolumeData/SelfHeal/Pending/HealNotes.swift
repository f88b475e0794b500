import BrickFormat
import GlusterModel

/// What a brick says of the files that others lack changes of.
struct HealNotes: Hashable, Sendable, Codable {
    /// By ascending id.
    var files: [HealNote]
    /// Whether it has more than these.
    var isPart: Bool
}

/// A file or directory, as one brick has it.
struct HealNote: Hashable, Sendable, Codable {
    var gfid: String
    /// In the volume; empty where it is not known.
    var path: String
    /// Bricks that lack changes of it, as this one says; itself when it was interrupted.
    var accused: [HealKind: Set<Int>]
}

/// The three counters of a `trusted.afr.*` attribute, in their order (GlusterFS
/// xlators/cluster/afr/src/afr.h, afr_transaction_type).
enum HealKind: Int, Codable, CaseIterable {
    case data, attributes, names
}

extension HealNotes {
    /// The first files after the id `after`. A brick that has many is read in several turns.
    /// Fails if the index cannot be read.
    init?(
        _ path: BrickPath, of volume: Volume, after: String, settledBefore latest: Int?,
        bytes: Int
    ) {
        var names = FileNames(path)
        let limit = HealListing.filesMax
        guard let ids = HealIndex(path).ids(after: after, atMost: limit, settledBefore: latest)
        else { return nil }
        let prefix = "trusted.afr.\(volume.head.volfileName)-client-"
        var (files, left) = ([HealNote](), bytes)
        let end = ContinuousClock.now + Limits.notesTime
        for id in ids {
            let file = HealNote(
                gfid: id, path: names.path(of: id) ?? "",
                accused: Self.accused(names.attributes(prefix, of: id)))
            left -= HealListing.noteBytes + file.path.utf8.count
            guard left > 0 && ContinuousClock.now < end || files.isEmpty else { break }
            files.append(file)
        }
        self.init(files: files, isPart: files.count < ids.count || ids.count == limit)
    }

    /// By the numbers of the client xlators, which are those of the bricks.
    static func accused(_ attributes: [String: [UInt8]]) -> [HealKind: Set<Int>] {
        var accused: [HealKind: Set<Int>] = [:]
        for (name, value) in attributes {
            guard let brick = Int(name), value.count == 4 * HealKind.allCases.count else {
                continue
            }
            for kind in HealKind.allCases
            where value[4 * kind.rawValue..<4 * (kind.rawValue + 1)].contains(where: { $0 != 0 }) {
                accused[kind, default: []].insert(brick)
            }
        }
        return accused
    }
}

/// A question for what the bricks of a node note.
struct HealListing: Hashable, Sendable, Codable {
    var volume: VolumeID
    /// The last id that is known already.
    var after = ""
    /// Also list dispersed files that were just written, because a brick is offline.
    var includesRecent: Bool?

    static let filesMax = 1_000
    /// Of all bricks of a node: an answer may have 4 MiB, and a name can need escapes.
    static let bytesMax = 1 << 20
    /// Of a note without its path.
    static let noteBytes = 150
}
