import GlusterModel
import Testing

@testable import RESTControl

/// Checks the verdict against the true state of one file, for every state of up to six bricks.
@Suite struct CopySetTests {
    /// The true state of the file on a brick. The verdict is based only on the evidence.
    private enum Content: CaseIterable {
        case current, stale
        /// The brick was added after the last write, and has not been healed.
        case missing
        case corrupted
    }

    private struct Brick {
        var content: Content
        var isExamined: Bool
        var isLeaving: Bool

        static let all = Content.allCases.flatMap { content in
            [true, false].flatMap { isExamined in
                [true, false].map { Brick(content: content, isExamined: isExamined, isLeaving: $0) }
            }
        }

        var sawLastWrite: Bool { content == .current || content == .corrupted }
    }

    struct Layout: CustomTestStringConvertible {
        var layout: SubvolumeLayout
        var quorum: Int
        var testDescription: String { "\(layout), quorum \(quorum)" }

        var needed: Int { if case .disperse = layout { quorum } else { 1 } }
        var hasArbiter: Bool { layout == .replicate(copies: 2, arbiter: true) }
    }

    static var layouts: [Layout] {
        var all = [Layout(layout: .distribute, quorum: 1)]
        for copies in 2...6 {
            for quorum in Set([1, (copies + 1) / 2]).sorted() {
                all.append(
                    Layout(layout: .replicate(copies: copies, arbiter: false), quorum: quorum))
            }
        }
        for quorum in 1...2 {
            all.append(Layout(layout: .replicate(copies: 2, arbiter: true), quorum: quorum))
        }
        for bricks in 3...6 {
            for redundancy in 1...(bricks - 1) / 2 {
                let layout = SubvolumeLayout.disperse(bricks: bricks, redundancy: redundancy)
                all.append(Layout(layout: layout, quorum: bricks - redundancy))
            }
        }
        return all
    }

    /// Data bricks are interchangeable, so each combination of their states occurs in one order.
    private static func states(of layout: Layout) -> [[Brick]] {
        func combinations(_ count: Int, from first: Int) -> [[Brick]] {
            guard count > 0 else { return [[]] }
            return (first..<Brick.all.count).flatMap { index in
                combinations(count - 1, from: index).map { [Brick.all[index]] + $0 }
            }
        }
        guard layout.hasArbiter else { return combinations(layout.layout.bricksCount, from: 0) }
        return combinations(2, from: 0).flatMap { data in Brick.all.map { data + [$0] } }
    }

    private static func evidence(_ bricks: [Brick], _ layout: Layout) -> CopySet {
        let behind = Set(bricks.indices.filter { !bricks[$0].sawLastWrite })
        let copies = bricks.enumerated().map { index, brick in
            let condition = Copy.Condition(
                isFilled: brick.content != .missing, accused: brick.sawLastWrite ? behind : [],
                hasCorruptedFiles: brick.content == .corrupted)
            return Copy(
                brick: index, isArbiter: layout.hasArbiter && index == 2,
                condition: brick.isExamined ? condition : nil)
        }
        return CopySet(layout: layout.layout, writeQuorum: layout.quorum, copies: copies)
    }

    @Test(arguments: layouts) func theVerdictIsSafeExactlyWhenTheFileSurvives(layout: Layout) {
        var (safe, refused) = (0, 0)
        for bricks in Self.states(of: layout) {
            // An unfilled brick may have replaced one that took part in the write.
            guard bricks.contains(where: \.isLeaving), bricks.contains(where: \.sawLastWrite),
                bricks.count(where: { $0.content != .stale }) >= layout.quorum
            else { continue }
            let data = layout.hasArbiter ? bricks.prefix(2) : bricks[...]
            let exists = data.count { $0.content == .current } >= layout.needed
            let survives = data.count { $0.content == .current && !$0.isLeaving } >= layout.needed
            let leaving = Set(bricks.indices.filter { bricks[$0].isLeaving })
            let verdict = Self.evidence(bricks, layout).verdict(without: leaving)
            if verdict == .safe { safe += 1 } else { refused += 1 }
            let isAllKnown = bricks.allSatisfy(\.isExamined)
            let losesFile = verdict == .safe && exists && !survives
            let refusesNeedlessly = verdict != .safe && survives && isAllKnown
            guard !losesFile, !refusesNeedlessly else {
                Issue.record("\(verdict) for \(bricks)")
                return
            }
        }
        #expect(refused > 0 && (safe > 0 || layout.layout == .distribute))
    }

    @Test(arguments: layouts) func discardingLeavesNoQuorumWithoutTheFile(layout: Layout) {
        let isReplicated = if case .replicate = layout.layout { true } else { false }
        var safe = 0
        for bricks in Self.states(of: layout) where bricks.contains(where: \.sawLastWrite) {
            let leaving = Set(bricks.indices.filter { bricks[$0].isLeaving })
            let set = Self.evidence(bricks, layout)
            let isSafe = set.verdict(discarding: leaving) == .safe
            let survives = set.verdict(without: leaving) == .safe
            if isSafe { safe += 1 }
            let remaining = bricks.filter { !$0.isLeaving }
            let isBehind = remaining.contains { !$0.sawLastWrite }
            // Replacing a brick that is already new makes nothing worse.
            let losesCopy = bricks.contains { $0.isLeaving && $0.content != .missing }
            let isRight =
                if bricks.allSatisfy(\.isExamined) {
                    isSafe == (survives && !(isReplicated && losesCopy && isBehind))
                } else {
                    !isSafe
                        || survives
                            && !(isReplicated && losesCopy
                                && remaining.contains { $0.isExamined && $0.content == .missing })
                }
            guard isRight else {
                Issue.record("\(set.verdict(discarding: leaving)) for \(bricks)")
                return
            }
        }
        #expect(safe > 0 || layout.layout == .distribute)
    }

    private static func replica(_ conditions: Copy.Condition?..., quorum: Int) -> CopySet {
        CopySet(
            layout: .replicate(copies: conditions.count, arbiter: false), writeQuorum: quorum,
            copies: conditions.enumerated().map { Copy(brick: $0, condition: $1) })
    }

    @Test func aDeadBrickCanBeRemovedOnlyIfItCouldNotWriteAlone() {
        let sound = Copy.Condition(accused: [2])
        #expect(Self.replica(sound, sound, nil, quorum: 2).verdict(without: [2]) == .safe)
        #expect(Self.replica(sound, sound, nil, quorum: 1).verdict(without: [2]) == .unknown([2]))
        #expect(Self.replica(.init(), nil, quorum: 1).verdict(without: [1]) == .unknown([1]))
    }

    @Test func aRefusalNamesTheDefectOfEachRemainingBrick() {
        let set = Self.replica(
            .init(isFilled: false), .init(), .init(isOnline: false), .init(accused: [1]), quorum: 2)
        #expect(
            set.verdict(without: [3])
                == .unsafe([.init(0, .unfilled), .init(1, .accused(by: [3])), .init(2, .offline)]))
    }

    @Test func aNewBrickIsFilledWhenNoBrickCanStillAccuseIt() {
        let new = Copy.Condition(isFilled: false)
        #expect(Self.replica(new, .init(), .init(), quorum: 2).newlyFilled == [0])
        #expect(Self.replica(new, .init(), .init(accused: [0]), quorum: 2).newlyFilled.isEmpty)
        #expect(Self.replica(new, .init(), nil, quorum: 2).newlyFilled.isEmpty)
    }
}
