import GlusterModel
import RESTAPI
import VolumeData

/// Explains why files are waiting to heal, based on the pending changes that the bricks of their
/// set record. It follows AFR (GlusterFS xlators/cluster/afr/src/afr-self-heal-common.c,
/// afr_selfheal_find_direction): a brick that no other brick accuses has the newest copy. If all
/// bricks are accused, the file is in split brain.
struct HealAnalyzer {
    let volume: Volume
    /// Keyed by brick index, which differs from the position after bricks are added or removed.
    /// Bricks that did not respond are absent.
    let notes: [Int: PendingHeals]
    /// The heal status of every brick, in topology order.
    let bricks: [BrickHealInfo]
    private let known: [Int: [String: HealNote]]
    /// The GFIDs found at each path, by set.
    private let ids: [Int: [String: Set<String>]]
    /// The listings of all bricks are complete up to this GFID.
    private let horizon: String

    init(_ volume: Volume, _ bricks: [BrickHealInfo], _ notes: [Int: PendingHeals]) {
        self.volume = volume
        self.notes = notes
        self.bricks = bricks
        known = notes.mapValues { notes in
            Dictionary(notes.files.map { ($0.gfid, $0) }) { first, _ in first }
        }
        horizon =
            notes.values.filter(\.isPart).compactMap { $0.files.last?.gfid }.min() ?? "g"
        var ids: [Int: [String: Set<String>]] = [:]
        for (number, set) in volume.topology.subvolumes.enumerated() {
            for file in set.flatMap({ notes[$0.index]?.files ?? [] }) where !file.path.isEmpty {
                ids[number, default: [:]][file.path, default: []].insert(file.gfid)
            }
        }
        self.ids = ids
    }

    /// Returns the pending entries of the brick with this index, each with its reason.
    func entries(of index: Int) -> [HealEntry] {
        guard let files = notes[index]?.files,
            let number = volume.topology.subvolumes.firstIndex(where: {
                $0.contains { $0.index == index }
            })
        else { return [] }
        let set = Array(volume.topology.subvolumes[number])
        let clashes = ids[number]?.filter { $0.value.count > 1 }.keys.sorted() ?? []
        return files.map { file in
            var entry = HealEntry(path: file.path, gfid: file.gfid)
            if let reason = splitBrain(file, set, clashes) {
                (entry.isInSplitBrain, entry.reason) = (true, reason)
            } else {
                entry.reason = delay(file, set)
            }
            return entry
        }
    }

    // MARK: Split brain

    private func splitBrain(_ file: HealNote, _ set: [Brick], _ clashes: [String]) -> String? {
        if clashes.contains(file.path) {
            return "the replicas have conflicting files at this path"
        }
        if let name = clashes.first(where: { Self.parent(of: $0) == file.path }) {
            return "the replicas have conflicting files at \(name)"
        }
        guard file.gfid <= horizon else { return nil }
        let accused = accused(file, set)
        // Directory entries cannot be in split brain, because AFR merges them.
        let lost = [HealKind.data, .attributes].filter { kind in
            guard let bricks = accused[kind] else { return false }
            return set.allSatisfy { brick in
                bricks.contains(brick.index) || kind == .data && brick.isArbiter
            }
        }
        guard !lost.isEmpty else { return nil }
        let what = lost.contains(.data) ? "contents" : "owner, mode or attributes"
        return "the file's \(what) changed on each replica "
            + "while the other replicas were unreachable"
    }

    /// Returns the data brick with the most recently written copy of an entry of `brick`, or nil if
    /// no other brick lists the same file.
    func newestCopy(of entry: HealEntry, on brick: Brick) -> Brick? {
        let set = volume.topology.subvolumes.first { $0.contains(brick) } ?? []
        let copies = set.filter { !$0.isArbiter }.compactMap { member in
            known[member.index]?[entry.gfid]?.modifiedNs.map { (brick: member, time: $0) }
        }
        let hasOneID = !ids.values.contains { $0[entry.path]?.count ?? 0 > 1 }
        return copies.count > 1 && hasOneID ? copies.max { $0.time < $1.time }?.brick : nil
    }

    private static func parent(of path: String) -> String {
        let parent = path.prefix(upTo: path.lastIndex(of: "/") ?? path.startIndex)
        return parent.isEmpty ? "/" : String(parent)
    }

    /// A brick that accuses itself was interrupted, so its accusations of other bricks are ignored.
    private func accused(_ file: HealNote, _ set: [Brick]) -> [HealKind: Set<Int>] {
        var accused: [HealKind: Set<Int>] = [:]
        for brick in set {
            for (kind, bricks) in known[brick.index]?[file.gfid]?.accused ?? [:]
            where !bricks.contains(brick.index) {
                accused[kind, default: []].formUnion(bricks)
            }
        }
        return accused
    }

    // MARK: Other delays

    /// Returns what is blocking the heal, or nil if nothing is.
    private func delay(_ file: HealNote, _ set: [Brick]) -> String? {
        let accused = accused(file, set)
        let places = zip(volume.topology.bricks, bricks)
        let offline = places.filter { set.contains($0) && !$1.isConnected }
        let away = offline.map(\.0)
        let blocked = accused.values.contains { bricks in
            set.allSatisfy { bricks.contains($0.index) || away.contains($0) || $0.isArbiter }
        }
        let names = offline.map(\.1.shownName).joined(separator: ", ")
        if blocked, !away.isEmpty {
            return "the newest copy is on an offline brick (\(names))"
        }
        if !away.isEmpty {
            return "a brick that stores this file or directory is offline (\(names))"
        }
        return SelfHealDaemon.isOn(volume) ? nil : "the self-heal daemon is off"
    }
}
