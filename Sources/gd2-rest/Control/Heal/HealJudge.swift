import GlusterModel
import RESTAPI
import VolumeData

/// Tells why files wait to be healed, from what the bricks of their set note. It follows AFR
/// (GlusterFS xlators/cluster/afr/src/afr-self-heal-common.c, afr_selfheal_find_direction): a brick
/// that no other accuses has the newest copy, and where all are accused there is none.
struct HealJudge {
    let volume: Volume
    /// Keyed by brick index, which differs from the position after bricks are added or removed.
    /// Bricks that did not respond are absent.
    let notes: [Int: HealNotes]
    /// Of all bricks, in their order.
    let bricks: [BrickHealInfo]
    private let known: [Int: [String: HealNote]]
    /// By set, the ids that its bricks have under a path.
    private let ids: [Int: [String: Set<String>]]
    /// Every brick has told of the files up to this id.
    private let horizon: String

    init(_ volume: Volume, _ bricks: [BrickHealInfo], _ notes: [Int: HealNotes]) {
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

    /// What the brick at `place` notes, with the reasons.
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
            return "its bricks have different files of this name"
        }
        if let name = clashes.first(where: { Self.parent(of: $0) == file.path }) {
            return "its bricks have different files named \(name)"
        }
        guard file.gfid <= horizon else { return nil }
        let accused = accused(file, set)
        // Names of a directory are merged.
        let lost = [HealKind.data, .attributes].filter { kind in
            guard let bricks = accused[kind] else { return false }
            return set.allSatisfy { brick in
                bricks.contains(brick.index) || kind == .data && brick.isArbiter
            }
        }
        guard !lost.isEmpty else { return nil }
        let what = lost.contains(.data) ? "contents" : "owner, mode or attributes"
        return "its \(what) were changed on each brick while the others were away"
    }

    private static func parent(of path: String) -> String {
        let parent = path.prefix(upTo: path.lastIndex(of: "/") ?? path.startIndex)
        return parent.isEmpty ? "/" : String(parent)
    }

    /// A brick that accuses itself was interrupted; what it says of others does not count.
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

    // MARK: Others

    /// What healing waits for; nil: for nothing.
    private func delay(_ file: HealNote, _ set: [Brick]) -> String? {
        let accused = accused(file, set)
        let places = zip(volume.topology.bricks, bricks)
        let offline = places.filter { set.contains($0) && !$1.isConnected }
        let away = offline.map(\.0)
        let blocked = accused.values.contains { bricks in
            set.allSatisfy { bricks.contains($0.index) || away.contains($0) || $0.isArbiter }
        }
        let names = offline.map(\.1.name).joined(separator: ", ")
        if blocked, !away.isEmpty {
            return "its newest copy is on a brick that is offline: \(names)"
        }
        if !away.isEmpty { return "a brick of its set is offline: \(names)" }
        return SelfHealDaemon.isOn(volume) ? nil : "the self-heal daemon is off"
    }
}
