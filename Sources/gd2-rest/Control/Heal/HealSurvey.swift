import Feature
import GlusterModel
import RESTAPI
import VolumeData

/// Collects the pending heal entries from all bricks of a volume.
enum HealSurvey {
    /// Each round fetches up to ``HealListing/filesMax`` files from each brick.
    private static let turnsMax = 10

    static func judge(
        _ volume: Volume, _ bricks: [BrickHealInfo], turns: Int = turnsMax, recent: Bool = false,
        _ core: any VolumeCore
    ) async -> HealAnalyzer {
        var notes: [Int: PendingHeals] = [:]
        var after = ""
        let isDegraded = bricks.contains { $0.status != BrickHealInfo.connected }
        let last = ContinuousClock.now + SurveyLimits.surveyTime
        for _ in 0..<turns {
            let answers = await core.query(
                HealCalls.notes,
                HealListing(volume: volume.id, after: after, includesRecent: recent || isDegraded),
                on: Set(volume.topology.bricks.map(\.peer)))
            let found = answers.values.reduce(into: [Int: PendingHeals]()) { all, answer in
                all.merge((try? answer.get()) ?? [:]) { first, _ in first }
            }
            let end = found.values.filter(\.isPart).compactMap { $0.files.last?.gfid }.min()
            notes = merge(notes, found, isFirst: after.isEmpty, until: turns > 1 ? end : nil)
            guard let end, ContinuousClock.now < last else { break }
            after = end
        }
        return HealAnalyzer(volume, bricks, notes)
    }

    /// The listing of a brick that stops responding between rounds stays marked as partial.
    static func merge(
        _ notes: [Int: PendingHeals], _ found: [Int: PendingHeals], isFirst: Bool,
        until end: String?
    ) -> [Int: PendingHeals] {
        if isFirst { return found.mapValues { cut($0, end) } }
        return notes.reduce(into: [:]) { all, entry in
            var known = entry.value
            if let more = found[entry.key].map({ cut($0, end) }) {
                known.files += more.files
                known.isPart = more.isPart
            }
            all[entry.key] = known
        }
    }

    /// Drops the entries after `end`. The next round fetches them again.
    private static func cut(_ notes: PendingHeals, _ end: String?) -> PendingHeals {
        guard let end, let last = notes.files.last, last.gfid > end else { return notes }
        var notes = notes
        notes.files.removeAll { $0.gfid > end }
        notes.isPart = true
        return notes
    }
}

extension HealAnalyzer {
    func splitBrains(of index: Int) -> [HealEntry] {
        entries(of: index).filter { $0.isInSplitBrain == true }
    }
}
