public import ArgumentParser
import CLIClient
import GD2Error
import GlusterModel
import RESTAPI
import SelfHealAPI

public struct VolumeHeal: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "heal",
        abstract: "Repair copies that missed writes, or show how many wait.",
        discussion: """
            Example:
              glustercli volume heal gv0 info summary
              glustercli volume heal gv0
            The self-heal daemons repair files by themselves; without an action, what waits is \
            tried at once.
            Actions:
              info           the files and directories that each brick has noted
              info summary   what each brick has noted that others lack
              info split-brain
                             files without a newest copy, of which you have to choose one:
              split-brain latest-mtime FILE
              split-brain bigger-file FILE
              split-brain source-brick HOST:BRICK [FILE]
                             keep that copy of the file, or that brick's copies of all files
              full           compare all files of the volume, as after a disk lost some
              enable, disable
                             switch the self-heal daemons on or off
              statistics heal-count
                             how many files each brick has noted
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: [String] = []

    public init() {}

    public func run() async throws {
        try await running {
            let path = try RoutePath.volume(name)
            switch try HealAction(action) {
            case .summary: try await show(path) { $0.summary }
            case .counts: try await show(path) { $0.counts }
            case .entries:
                let bricks = try await common.client.get(
                    path + "/heal-info", as: [BrickHealInfo].self)
                let names = bricks.flatMap { $0.entries ?? [] }.map(\.text)
                try render(bricks, as: common.output, names: names) { bricks.listing }
                explain(bricks)
            case .splitBrains:
                let bricks = try await common.client.get(
                    path + "/split-brain-info/heal-info", as: [BrickHealInfo].self)
                let names = bricks.flatMap { $0.entries ?? [] }.map(\.text)
                try render(bricks, as: common.output, names: names) { bricks.splitBrainListing }
                explain(bricks)
            case .choose(let choice, let body):
                let route = path + "/split-brain/" + choice.rawValue
                if change.dryRun { return try await common.plan("POST", route, body) }
                let reply = try await common.change("POST", route, body)
                let answer = try APIClient.decode(SplitBrainInfo.self, reply.body)
                try render(answer, as: common.output, names: []) {
                    let what = body.filename?.onOneLine ?? "all files in split brain"
                    return answer.isHealed
                        ? "volume \(name): \(what): healed\n"
                        : "volume \(name): \(what): still being copied; see glustercli volume "
                            + "heal \(name) info split-brain\n"
                }
            case .start(let type):
                let route = path + "/heal?type=" + type
                if change.dryRun { return try await common.plan("POST", route, nil) }
                _ = try await common.change("POST", route, nil)
                guard common.output == .table else { return }
                switch type {
                case "enable": try write("volume \(name): the self-heal daemons are on\n")
                case "disable": try write("volume \(name): the self-heal daemons are off\n")
                default:
                    try write(
                        "volume \(name): healing has begun; see glustercli volume heal \(name) "
                            + "info summary\n")
                }
            }
        }
    }
}

extension VolumeHeal {
    /// For people: programs have the reasons in JSON.
    private func explain(_ bricks: [BrickHealInfo]) {
        guard common.output == .table else { return }
        for note in bricks.notes(on: name) { writeError("note: \(note)") }
    }

    private func show(_ path: String, _ text: ([BrickHealInfo]) -> String) async throws {
        let bricks = try await common.client.get(
            path + "/info-summary/heal-info", as: [BrickHealInfo].self)
        let pending = bricks.filter { $0.pendingEntries != 0 }.map(\.name)
        try render(bricks, as: common.output, names: pending) { text(bricks) }
    }
}

enum HealAction: Equatable {
    case summary, counts, entries, splitBrains
    case start(String)
    case choose(SplitBrainChoice, SplitBrainReq)

    /// In any letter case, as `gluster` takes them.
    init(_ words: [String]) throws(GD2Error) {
        let lowered = words.map { $0.lowercased() }
        switch lowered {
        case []: self = .start("index")
        case ["full"], ["enable"], ["disable"]: self = .start(lowered[0])
        case ["statistics", "heal-count"]: self = .counts
        case ["info", "summary"]: self = .summary
        case ["info"]: self = .entries
        case ["info", "split-brain"]: self = .splitBrains
        default:
            guard lowered.first == "split-brain" else {
                throw GD2Error(
                    .invalid,
                    "volume heal has no action \"\(words.joined(separator: " "))\": see "
                        + "glustercli volume heal --help")
            }
            self = try Self.choice(lowered.dropFirst().first, Array(words.dropFirst(2)))
        }
    }

    private static func choice(
        _ word: String?, _ rest: [String]
    ) throws(GD2Error) -> HealAction {
        switch (SplitBrainChoice(rawValue: word ?? ""), rest.count) {
        case (.sourceBrick, 1...2):
            let place = try BrickSpec(validating: rest[0])
            let body = SplitBrainReq(
                filename: rest.dropFirst().first, hostname: place.host, brickname: "\(place.path)")
            return .choose(.sourceBrick, body)
        case (.latestMtime, 1): return .choose(.latestMtime, SplitBrainReq(filename: rest[0]))
        case (.biggerFile, 1): return .choose(.biggerFile, SplitBrainReq(filename: rest[0]))
        default:
            throw GD2Error(
                .invalid,
                "after split-brain comes latest-mtime FILE, bigger-file FILE or source-brick "
                    + "HOST:BRICK [FILE]")
        }
    }
}

extension HealEntry {
    var text: String {
        guard !path.isEmpty else { return "<gfid:\(gfid)>" }
        return path.onOneLine
    }
}

extension [BrickHealInfo] {
    /// As gluster lists them.
    var listing: String {
        map { brick in
            let entries = brick.entries ?? []
            var lines = ["Brick \(brick.name)"]
            lines += entries.map { $0.isInSplitBrain == true ? $0.text + inSplitBrain : $0.text }
            if entries.count < brick.pendingEntries {
                lines.append("(the first \(entries.count) of \(brick.entriesText))")
            }
            let count = brick.pendingEntries == BrickHealInfo.unknown ? "-" : brick.entriesText
            lines += ["Status: \(brick.status)", "Number of entries: \(count)", "", ""]
            return lines.joined(separator: "\n")
        }.joined()
    }

    private var inSplitBrain: String { " - Is in split-brain" }

    var splitBrainListing: String {
        map { brick in
            let count = brick.entries.map { "\($0.count)" } ?? "-"
            let lines =
                ["Brick \(brick.name)"] + (brick.entries ?? []).map(\.text)
                + ["Status: \(brick.status)", "Number of entries in split-brain: \(count)", "", ""]
            return lines.joined(separator: "\n")
        }.joined()
    }

    /// Why files are not healed, and what to do: each reason once.
    func notes(on volume: String) -> [String] {
        let entries = Set(flatMap { $0.entries ?? [] })
        let reasons = Dictionary(grouping: entries.filter { $0.reason != nil }) { $0.reason ?? "" }
        return reasons.sorted { $0.key < $1.key }.map { reason, entries in
            let first = entries.map(\.text).min() ?? ""
            let more = entries.count > 1 ? " and \(entries.count - 1) more" : ""
            let next =
                entries.contains { $0.isInSplitBrain == true }
                ? "; keep one copy: glustercli volume heal \(volume) split-brain source-brick "
                    + "HOST:BRICK FILE"
                : ""
            return "\(first)\(more): \(reason.onOneLine)\(next)"
        }
    }

    var counts: String {
        map { brick in
            let count = brick.pendingEntries == BrickHealInfo.unknown ? "-" : brick.entriesText
            return "Brick \(brick.name)\nNumber of entries: \(count)\n\n"
        }.joined()
    }

    /// With gluster's wording (heal/src/glfs-heal.c), because scripts parse it. Entries that are
    /// being healed count as pending.
    var summary: String {
        map { brick in
            let count = brick.pendingEntries == BrickHealInfo.unknown ? "-" : brick.entriesText
            let splitBrains = brick.splitBrainEntries.map { "\($0)" } ?? "-"
            return """
                Brick \(brick.name)
                Status: \(brick.status)
                Total Number of entries: \(count)
                Number of entries in heal pending: \(count)
                Number of entries in split-brain: \(splitBrains)
                Number of entries possibly healing: 0


                """
        }.joined()
    }
}
