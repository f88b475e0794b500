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
              info summary   what each brick has noted that others lack; the name may be all
              file FILE      heal this file or directory now
              info split-brain
                             files without a newest copy, of which you have to choose one:
              split-brain latest-mtime FILE
              split-brain bigger-file FILE
              split-brain source-brick HOST:BRICK [FILE]
                             keep that copy of the file, or that brick's copies of all files
              full           compare all files of the volume, as after a disk lost some
              enable, disable
                             switch the self-heal daemons on or off
              granular-entry-heal enable, disable
                             note the missing names of directories, which then heal faster
              statistics     the latest rounds of the self-heal daemons
              statistics heal-count [replica HOST:BRICK]
                             how many files each brick has noted
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: [String] = []

    public init() {}

    public func run() async throws {
        try await running {
            if name == "all", try HealAction(action) == .summary { return try await showAll() }
            let path = try RoutePath.volume(name)
            switch try HealAction(action) {
            case .summary: try await show(path) { $0.summary }
            case .counts: try await show(path) { $0.counts }
            case .setCounts(let brick):
                try await show(path, query: "?set-of=" + RoutePath.escaped(brick)) { $0.counts }
            case .statistics:
                let bricks = try await common.client.get(
                    path + "/heal-statistics", as: [BrickCrawls].self)
                try render(bricks, as: common.output, names: bricks.map(\.name)) { bricks.text }
            case .file(let file):
                try await heal(file, path + "/heal-file", HealFileReq(path: file), list: "info")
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
                try await heal(
                    body.filename ?? "all files in split brain",
                    path + "/split-brain/" + choice.rawValue, body, list: "info split-brain")
            case .start(let type):
                let route = path + "/heal?type=" + type
                if change.dryRun { return try await common.plan("POST", route, nil) }
                _ = try await common.change("POST", route, nil)
                guard common.output == .table else { return }
                switch type {
                case "granular-enable": try write("volume \(name): granular entry heal is on\n")
                case "granular-disable": try write("volume \(name): granular entry heal is off\n")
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
    private func heal(
        _ what: String, _ route: String, _ body: some Encodable & Sendable, list: String
    ) async throws {
        if change.dryRun { return try await common.plan("POST", route, body) }
        let answer = try APIClient.decode(
            SplitBrainInfo.self, await common.change("POST", route, body).body)
        try render(answer, as: common.output, names: []) {
            let state =
                answer.isHealed
                ? "healed" : "still being copied; see glustercli volume heal \(name) \(list)"
            return "volume \(name): \(what.onOneLine): \(state)\n"
        }
    }

    private func showAll() async throws {
        let all = try await common.client.get("/v1/heal-summary", as: [VolumeHealInfo].self)
        let waiting = all.filter { $0.bricks.contains { $0.pendingEntries != 0 } }
        try render(all, as: common.output, names: waiting.map(\.volume)) {
            Table(headers: ["VOLUME", "ONLINE", "ENTRIES"], rows: all.map(\.row)).text
        }
    }

    /// For people: programs have the reasons in JSON.
    private func explain(_ bricks: [BrickHealInfo]) {
        guard common.output == .table else { return }
        for note in bricks.notes(on: name) { writeError("note: \(note)") }
    }

    private func show(_ path: String, query: String = "", _ text: ([BrickHealInfo]) -> String)
        async throws
    {
        let bricks = try await common.client.get(
            path + "/info-summary/heal-info" + query, as: [BrickHealInfo].self)
        let pending = bricks.filter { $0.pendingEntries != 0 }.map(\.name)
        try render(bricks, as: common.output, names: pending) { text(bricks) }
    }
}

enum HealAction: Equatable {
    case summary, counts, entries, splitBrains, statistics
    case file(String)
    /// The heal counts of the set that contains this brick.
    case setCounts(String)
    case start(String)
    case choose(SplitBrainChoice, SplitBrainReq)

    /// In any letter case, as `gluster` takes them.
    init(_ words: [String]) throws(GD2Error) {
        let lowered = words.map { $0.lowercased() }
        switch lowered {
        case []: self = .start("index")
        case ["full"], ["enable"], ["disable"]: self = .start(lowered[0])
        case ["statistics", "heal-count"]: self = .counts
        case _ where lowered.dropLast() == ["statistics", "heal-count", "replica"]:
            self = .setCounts(words[3])
        case ["info", "summary"]: self = .summary
        case ["statistics"]: self = .statistics
        case ["granular-entry-heal", "enable"], ["granular-entry-heal", "disable"]:
            self = .start("granular-" + lowered[1])
        case _ where lowered.first == "file" && words.count == 2: self = .file(words[1])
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
