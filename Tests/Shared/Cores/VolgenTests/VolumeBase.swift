import Formats
import GlusterModel
import Volgen

/// A volume used to capture glusterd's responses, with its volfiles before any option was set.
struct VolumeBase: Sendable {
    let golden: GoldenCase
    private let lines: [String: [String]]
    /// The volfiles that gd2 generates for the unchanged volume, if they match glusterd's.
    private var unchanged: [String: Volfile] = [:]

    init(_ name: String) throws {
        let golden = try GoldenCase(name, in: OptionAnswers.directory)
        self.golden = golden
        var lines: [String: [String]] = [:]
        // A crawl's volfile is written when the crawl starts, not when an option is set.
        for file in try golden.files() where !file.contains(".client.") {
            lines[file] = Self.lines(golden.text(file) ?? "")
        }
        self.lines = lines
        for (file, theirs) in lines {
            guard let our = try golden.volfile(file, of: golden.volume),
                agree(file, Self.lines(our.text), Self.withoutTwins(theirs))
            else { continue }
            unchanged[file] = our
        }
    }

    func isBrick(_ file: String) -> Bool {
        if case .brick = golden.roles[file] { true } else { false }
    }

    func changesXlators(_ file: String, _ answers: OptionAnswers, _ change: Int) -> Bool {
        let old = lines[file] ?? []
        let new = answers.lines(old, change, value: "")
        return old.filter { $0.hasPrefix("volume ") } != new.filter { $0.hasPrefix("volume ") }
    }

    /// Returns the differences from glusterd's volfiles after `values` are set. Among bricks with
    /// the same change, only one is compared. If `turn` is set, only one changed volfile is
    /// compared, a different one on each turn.
    func differences(
        with values: [String: String], _ answers: OptionAnswers, _ outcome: OptionAnswers.Outcome,
        value: String, turn: Int?
    ) throws -> [String] {
        var volume = golden.volume
        volume.options.merge(values) { $1 }
        var changes: [String: Int] = [:]
        for pair in outcome.files ?? [] {
            for file in answers.files[pair[0]] { changes[file] = pair[1] }
        }
        var problems: [String] = []
        for file in files(changes, turn) {
            let our = try golden.volfile(file, of: volume)
            if changes[file] == nil, let our, our == unchanged[file] { continue }
            var theirs = lines[file] ?? []
            if let change = changes[file] { theirs = answers.lines(theirs, change, value: value) }
            theirs = Self.withoutTwins(theirs)
            let ours = our.map { Self.lines($0.text) } ?? []
            guard !agree(file, ours, theirs) else { continue }
            let extra = Set(ours).subtracting(theirs).sorted()
            let missing = Set(theirs).subtracting(ours).sorted()
            problems.append("\(file): extra \(extra), missing \(missing)")
        }
        return problems
    }

    private func files(_ changes: [String: Int], _ turn: Int?) -> [String] {
        if let turn {
            let changed = Set(Dictionary(changes.map { ($1, $0) }, uniquingKeysWith: min).values)
            return changed.isEmpty ? [] : [changed.sorted()[turn % changed.count]]
        }
        let all = Set(lines.keys).union(changes.keys)
        let bricks = Dictionary(
            all.filter(isBrick).map { (changes[$0], $0) }, uniquingKeysWith: min)
        return (all.filter { !isBrick($0) } + bricks.values).sorted()
    }

    private static func lines(_ text: String) -> [String] {
        text.utf8.split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
    }

    /// Removes duplicate debug xlators, which glusterd inserts once for each option that names the
    /// position. Processes reject a volfile in which two xlators have the same name.
    private static func withoutTwins(_ lines: [String]) -> [String] {
        var seen: Set<String> = []
        var isTwin = false
        return lines.filter { line in
            if line.hasPrefix("volume ") { isTwin = !seen.insert(line).inserted }
            return !isTwin
        }
    }

    private func agree(_ file: String, _ ours: [String], _ theirs: [String]) -> Bool {
        ours.count == theirs.count && zip(ours, theirs).allSatisfy(Self.isSame)
            || isAccepted(file, ours, theirs)
    }

    /// Boolean values are stored as on or off, regardless of how they were typed.
    private static func isSame(_ our: String, _ their: String) -> Bool {
        if our == their { return true }
        let (ours, theirs) = (our.split(separator: " "), their.split(separator: " "))
        guard ours.count == 3, theirs.count == 3, ours[..<2] == theirs[..<2] else { return false }
        return [["on", "yes", "true", "enable", "1"], ["off", "no", "false", "disable", "0"]]
            .contains { $0.contains(ours[2].lowercased()) && $0.contains(theirs[2].lowercased()) }
    }

    /// glusterd lets mounts send groups though `client.send-gids` is off, and gives snapd only the
    /// address lists.
    private func isAccepted(_ file: String, _ ours: [String], _ theirs: [String]) -> Bool {
        switch golden.roles[file] {
        case .client, .gfproxyClient: break
        case .snapd:
            let added = ["ssl-allow ", "-squash ", " anonuid ", " anongid "]
            let rest: [String] = ours.filter { line in !added.contains { line.contains($0) } }
            return rest.count == theirs.count && zip(rest, theirs).allSatisfy(Self.isSame)
        default: return false
        }
        return ours.count == theirs.count
            && zip(ours, theirs).allSatisfy { our, their in
                Self.isSame(our, their)
                    || (our == "    option send-gids off" && their == "    option send-gids true")
            }
    }
}
