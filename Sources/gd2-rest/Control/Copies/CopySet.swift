import GlusterModel

/// Decides whether bricks may leave their set, permanently or for a while
/// (docs/internals/replicas.md).
struct CopySet: Hashable, Sendable {
    enum Verdict: Hashable, Sendable {
        case safe
        /// The remaining bricks do not have every file.
        case unsafe([Defect])
        /// The decision depends on these bricks, which could not be examined.
        case unknown([Int])
    }

    /// Why a remaining brick does not count as a complete copy.
    struct Defect: Hashable, Sendable {
        enum Kind: Hashable, Sendable {
            case unknown, offline, unfilled, corrupted
            case accused(by: [Int])
        }

        var brick: Int
        var kind: Kind

        init(_ brick: Int, _ kind: Kind) {
            self.brick = brick
            self.kind = kind
        }
    }

    private let layout: SubvolumeLayout
    private let writeQuorum: Int
    private let copies: [Copy]

    /// `writeQuorum` is the smallest number of bricks on which a write can succeed.
    init(layout: SubvolumeLayout, writeQuorum: Int, copies: [Copy]) {
        self.layout = layout
        self.writeQuorum = writeQuorum
        self.copies = copies
    }

    func verdict(without leaving: Set<Int>) -> Verdict {
        let remaining = copies.filter { !leaving.contains($0.brick) && !$0.isArbiter }
        guard hasAllFiles(remaining) else {
            let defects = remaining.compactMap { copy in
                defect(of: copy).map { Defect(copy.brick, $0) }
            }
            let isUnknown = !defects.isEmpty && defects.allSatisfy { $0.kind == .unknown }
            return isUnknown ? .unknown(defects.map(\.brick)) : .unsafe(defects)
        }
        let unexamined = copies.filter { $0.condition == nil && leaving.contains($0.brick) }
        return unexamined.isEmpty || isEveryWriteWitnessed
            ? .safe : .unknown(unexamined.map(\.brick))
    }

    /// The verdict for replicas whose contents are discarded. No other replica may be new: two new
    /// ones can outvote the complete one, and a leaving brick may have the only record of what the
    /// new one still needs. An outdated replica and a new one can also outvote the complete one, so
    /// pending heals must finish first, unless a brick is down.
    func verdict(discarding leaving: Set<Int>) -> Verdict {
        let verdict = verdict(without: leaving)
        guard verdict == .safe, case .replicate = layout,
            copies.contains(where: { leaving.contains($0.brick) && ownDefect(of: $0) != .unfilled })
        else { return verdict }
        let remaining = copies.filter { !leaving.contains($0.brick) }
        let unfilled = remaining.filter { ownDefect(of: $0) == .unfilled }
        guard unfilled.isEmpty else { return .unsafe(unfilled.map { Defect($0.brick, .unfilled) }) }
        let outdated = healable.filter { !leaving.contains($0.brick) }
        guard outdated.isEmpty else { return .unsafe(outdated) }
        let unknown = remaining.filter { $0.condition == nil }.map(\.brick)
        return unknown.isEmpty || unknown.count + leaving.count < writeQuorum
            ? .safe : .unknown(unknown)
    }

    /// The replicas that are waiting for a heal. Empty while a brick is down, because AFR heals
    /// directories only if it can lock all bricks (GlusterFS afr-self-heal-entry.c).
    var healable: [Defect] {
        guard copies.allSatisfy({ $0.condition?.isOnline == true }) else { return [] }
        return copies.compactMap { copy in
            if ownDefect(of: copy) == .unfilled { return Defect(copy.brick, .unfilled) }
            let accusers = accusers(of: copy)
            return accusers.isEmpty ? nil : Defect(copy.brick, .accused(by: accusers))
        }
    }

    /// The replicas that are known to have every change.
    var healed: [Int] {
        guard copies.allSatisfy({ $0.condition != nil }) else { return [] }
        return copies.filter { $0.condition?.isFilled == true && accusers(of: $0).isEmpty }
            .map(\.brick)
    }

    /// The unfilled bricks whose heal has finished.
    var newlyFilled: [Int] {
        copies.filter { copy in
            guard let own = copy.condition, !own.isFilled, own.isOnline else { return false }
            switch layout {
            case .distribute: return true
            case .replicate:
                return copies.allSatisfy { $0.condition != nil } && accusers(of: copy).isEmpty
            case .disperse(let bricks, let redundancy):
                let examined = copies.filter { $0.condition != nil }
                return examined.count { agree($0, copy) } >= bricks - redundancy
            }
        }.map(\.brick)
    }

    private func hasAllFiles(_ remaining: [Copy]) -> Bool {
        switch layout {
        case .distribute: return false
        case .replicate: return remaining.contains { defect(of: $0) == nil }
        case .disperse(let bricks, let redundancy):
            // A write reaches more than half of the set, so this many identical bricks are current.
            let sound = remaining.filter { ownDefect(of: $0) == nil }
            return sound.contains { copy in
                sound.count { agree($0, copy) } >= bricks - redundancy
            }
        }
    }

    /// True if no write can have succeeded without a brick that would now accuse those that missed
    /// it. An unfilled brick is no witness, because the write may be older than the brick.
    private var isEveryWriteWitnessed: Bool {
        if case .disperse = layout { return true }
        return copies.count { $0.condition?.isFilled != true } < writeQuorum
    }

    private func defect(of copy: Copy) -> Defect.Kind? {
        if let kind = ownDefect(of: copy) { return kind }
        let accusers = accusers(of: copy)
        return accusers.isEmpty ? nil : .accused(by: accusers)
    }

    private func ownDefect(of copy: Copy) -> Defect.Kind? {
        guard let condition = copy.condition else { return .unknown }
        if !condition.isFilled { return .unfilled }
        if !condition.isOnline { return .offline }
        return condition.hasCorruptedFiles ? .corrupted : nil
    }

    private func accusers(of copy: Copy) -> [Int] {
        copies.filter { $0.brick != copy.brick && $0.accuses(copy) }.map(\.brick)
    }

    private func agree(_ one: Copy, _ other: Copy) -> Bool {
        one.brick == other.brick || !one.accuses(other) && !other.accuses(one)
    }
}

extension Copy {
    fileprivate func accuses(_ other: Copy) -> Bool {
        condition?.accused.contains(other.brick) == true
    }
}
