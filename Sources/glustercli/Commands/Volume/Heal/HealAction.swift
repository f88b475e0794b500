package import CLIClient
package import GD2Error
package import RESTAPI

/// The arguments after the volume's name in `volume heal`.
package enum HealAction: Equatable {
    case summary, counts, entries, splitBrains, statistics
    case file(String)
    /// The heal counts of the set that contains this brick.
    case setCounts(String)
    case start(String)
    case choose(SplitBrainChoice, SplitBrainReq)

    /// Arguments are case-insensitive, as in `gluster`.
    package init(_ arguments: [String]) throws(GD2Error) {
        let lowered = arguments.map { $0.lowercased() }
        switch lowered {
        case []: self = .start("index")
        case ["full"], ["enable"], ["disable"]: self = .start(lowered[0])
        case ["statistics", "heal-count"]: self = .counts
        case _ where lowered.dropLast() == ["statistics", "heal-count", "replica"]:
            self = .setCounts(arguments[3])
        case ["info", "summary"]: self = .summary
        case ["statistics"]: self = .statistics
        case ["granular-entry-heal", "enable"], ["granular-entry-heal", "disable"]:
            self = .start("granular-" + lowered[1])
        case _ where lowered.first == "file" && arguments.count == 2: self = .file(arguments[1])
        case ["info"]: self = .entries
        case ["info", "split-brain"]: self = .splitBrains
        default:
            guard lowered.first == "split-brain" else {
                throw GD2Error(
                    .invalid,
                    "unknown heal action \"\(arguments.joined(separator: " "))\"; see "
                        + "glustercli volume heal --help")
            }
            self = try Self.choice(lowered.dropFirst().first, Array(arguments.dropFirst(2)))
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
                "split-brain must be followed by latest-mtime FILE, bigger-file FILE or "
                    + "source-brick HOST:BRICK [FILE]")
        }
    }
}

extension HealAction {
    /// `usesGlfshealStatus` hides the reason why a brick is not connected.
    package func operation(
        on name: String, names: BrickNames = BrickNames(), usesGlfshealStatus: Bool = false
    ) throws -> ReportOperation {
        func shown(_ bricks: [BrickHealInfo]) -> [BrickHealInfo] {
            usesGlfshealStatus ? bricks.map(\.withGlfshealStatus) : bricks
        }
        func count(setOf brick: String? = nil, _ text: KeyPath<[BrickHealInfo], String>) throws
            -> ReportOperation
        {
            let request = try API.selfHealInfoSummary(name).query("set-of", brick)
            return ReportOperation(reading: request) { bricks in
                let pending = bricks.filter { $0.pendingEntries != 0 }.map(\.name)
                return Report(
                    bricks, names: pending, table: shown(bricks)[keyPath: text],
                    notes: bricks.uncheckedNotes(on: name))
            }
        }
        func list(_ request: APIRequest<[BrickHealInfo]>, _ text: KeyPath<[BrickHealInfo], String>)
            -> ReportOperation
        {
            ReportOperation(reading: request) { bricks in
                // The notes appear only in tables. JSON output has a reason for each entry.
                Report(
                    bricks, names: bricks.flatMap { $0.entries ?? [] }.map(\.text),
                    table: shown(bricks)[keyPath: text],
                    notes: bricks.notes(on: name) + bricks.uncheckedNotes(on: name)
                        + [bricks.fullHealNote].compactMap(\.self))
            }
        }
        func heal(_ what: String, _ request: APIRequest<SplitBrainInfo>, list: String)
            -> ReportOperation
        {
            ReportOperation(changing: request) { answer in
                let state =
                    answer.isHealed
                    ? "healed" : "still healing; see glustercli volume heal \(name) \(list)"
                return Report(
                    answer, names: [], table: "volume \(name): \(what.onOneLine): \(state)\n")
            }
        }
        switch self {
        case .summary: return try count(\.summary)
        case .counts: return try count(\.counts)
        case .setCounts(let brick): return try count(setOf: brick, \.counts)
        case .entries: return try list(API.selfHealInfo(name), \.listing)
        case .splitBrains: return try list(API.splitBrainInfo(name), \.splitBrainListing)
        case .statistics:
            return try ReportOperation(reading: API.healStatistics(name)) { bricks in
                Report(
                    bricks, names: bricks.map(\.name),
                    table: names.apply(to: bricks, at: \.name).text)
            }
        case .file(let file):
            return try heal(file, API.healFile(name, body: HealFileReq(path: file)), list: "info")
        case .choose(let choice, let body):
            return try heal(
                body.filename ?? "all files in split brain",
                API.splitBrain(name, choice.rawValue, body: body), list: "info split-brain")
        case .start(let type):
            return try ReportOperation(
                changing: API.selfHeal(name).query("type", type),
                outcome: "volume \(name): \(Self.outcome(of: type, on: name))")
        }
    }

    package static func text(of crawls: [BrickCrawls]) -> String { crawls.text }

    private static func outcome(of type: String, on name: String) -> String {
        switch type {
        case "granular-enable": "granular entry heal enabled"
        case "granular-disable": "granular entry heal disabled"
        case "enable": "self-heal daemons enabled"
        case "disable": "self-heal daemons disabled"
        case "full":
            "heal started; to wait for its end, run glustercli wait volume \(name) --for healed"
        default: "heal started; see glustercli volume heal \(name) info summary"
        }
    }
}
