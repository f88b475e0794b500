import BrickFormat
import GlusterModel
import VolumeData

extension PendingHeals {
    /// Reads one page of files, starting after the GFID `after`. Fails if the index cannot be read.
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
        let end = ContinuousClock.now + HealLimits.notesTime
        for id in ids {
            var file = HealNote(
                gfid: id, path: names.path(of: id) ?? "",
                accused: Self.accused(names.attributes(prefix, of: id)))
            file.modifiedNs = HealIndex(path).modifiedNs(of: id)
            left -= HealListing.noteBytes + file.path.utf8.count
            guard left > 0 && ContinuousClock.now < end || files.isEmpty else { break }
            files.append(file)
        }
        self.init(files: files, isPart: files.count < ids.count || ids.count == limit)
    }

    /// Identifies the accused bricks by client xlator number, which equals the brick index.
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
