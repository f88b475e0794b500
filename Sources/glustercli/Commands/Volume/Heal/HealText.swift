import CLIClient
import GlusterModel
import RESTAPI

extension HealEntry {
    var text: String {
        guard !path.isEmpty else { return "<gfid:\(gfid)>" }
        return path.onOneLine
    }
}

extension BrickHealInfo {
    /// Monitoring tools match glfsheal's wording, so `gluster` prints that instead of the cause.
    var withGlfshealStatus: BrickHealInfo {
        var brick = self
        // They also match this output against `gluster volume info`, which shows `host`.
        brick.nodeName = nil
        if !isConnected { brick.status = "Transport endpoint is not connected" }
        return brick
    }

    /// An offline brick's index does not show which changes that brick has missed.
    fileprivate var countText: String {
        pendingEntries == Self.unknown || !isConnected && pendingEntries == 0 ? "-" : entriesText
    }
}

extension [BrickHealInfo] {
    /// The entries in gluster's format.
    var listing: String {
        map { brick in
            let entries = brick.entries ?? []
            var lines = ["Brick \(brick.shownName)"]
            lines += entries.map { $0.isInSplitBrain == true ? $0.text + inSplitBrain : $0.text }
            if entries.count < brick.pendingEntries {
                lines.append("(showing the first \(entries.count) of \(brick.entriesText))")
            }
            let count = brick.countText
            lines += ["Status: \(brick.status)", "Number of entries: \(count)", "", ""]
            return lines.joined(separator: "\n")
        }.joined()
    }

    private var inSplitBrain: String { " - Is in split-brain" }

    var splitBrainListing: String {
        map { brick in
            let count = brick.entries.map { "\($0.count)" } ?? "-"
            let lines =
                ["Brick \(brick.shownName)"] + (brick.entries ?? []).map(\.text)
                + [
                    "Status: \(brick.status)", "Number of entries in split-brain: \(count)", "", "",
                ]
            return lines.joined(separator: "\n")
        }.joined()
    }

    var fullHealNote: String? {
        first { $0.hasFullHeal == true }.map { "the full heal of \($0.shownName) has not finished" }
    }

    func uncheckedNotes(on volume: String) -> [String] {
        guard contains(where: { $0.isUnchecked == true }) else { return [] }
        return [
            "these files were written recently, and may be healthy; to check them, run glustercli "
                + "wait volume \(volume) --for healed --timeout 10m"
        ]
    }

    /// Returns one note for each distinct reason that files cannot heal, with the next step.
    func notes(on volume: String) -> [String] {
        let entries = Set(flatMap { $0.entries ?? [] })
        let reasons = Dictionary(grouping: entries.filter { $0.reason != nil }) { $0.reason ?? "" }
        return reasons.sorted { $0.key < $1.key }.map { reason, entries in
            let first = entries.map(\.text).min() ?? ""
            let others = entries.count == 2 ? "1 other path" : "\(entries.count - 1) other paths"
            let subject = entries.count > 1 ? "path \"\(first)\" (and \(others))" : first
            let next =
                entries.contains { $0.isInSplitBrain == true }
                ? "; to choose which copy to keep, run glustercli volume heal \(volume) "
                    + "split-brain source-brick HOST:BRICK FILE"
                : ""
            return "\(subject): \(reason.onOneLine)\(next)"
        }
    }

    var counts: String {
        map { brick in
            let count = brick.countText
            return "Brick \(brick.shownName)\nNumber of entries: \(count)\n\n"
        }.joined()
    }

    /// With gluster's wording (heal/src/glfs-heal.c), because scripts parse it. Entries that are
    /// being healed count as pending.
    var summary: String {
        map { brick in
            let count = brick.countText
            let splitBrains = brick.splitBrainEntries.map { "\($0)" } ?? "-"
            return """
                Brick \(brick.shownName)
                Status: \(brick.status)
                Total Number of entries: \(count)
                Number of entries in heal pending: \(count)
                Number of entries in split-brain: \(splitBrains)
                Number of entries possibly healing: 0


                """
        }.joined()
    }
}

extension [BrickCrawls] {
    /// With gluster's wording (cli-rpc-ops.c, `cmd_heal_volume_statistics_out`).
    var text: String {
        enumerated().flatMap { number, brick in
            let host = brick.name[
                ..<(brick.name.firstRange(of: ":/")?.lowerBound ?? brick.name.endIndex)]
            let head = [
                String(repeating: "-", count: 48), "", "Crawl statistics for brick no \(number)",
                "Hostname of brick \(host)",
            ]
            return head + (brick.message.map { [$0] } ?? brick.crawls.flatMap(\.lines))
        }.map { $0 + "\n" }.joined()
    }
}

extension HealCrawl {
    fileprivate var lines: [String] {
        [
            "", "Starting time of crawl: \(started)\n",
            ended.map { "Ending time of crawl: \($0)\n" } ?? "Crawl is in progress",
            "Type of crawl: \(kind)",
            "No. of entries healed: \(healed)", "No. of entries in split-brain: \(splitBrain)",
            "No. of heal failed entries: \(failed)",
        ]
    }
}

extension VolumeHealInfo {
    var row: [String] {
        [
            volume, "\(bricks.count(where: \.isConnected)) of \(bricks.count)",
            "\(bricks.map { Swift.max(0, $0.pendingEntries) }.reduce(0, +))",
        ]
    }
}
