import Testing

/// Keeps words out of the code and the manual that docs/glossary.md replaces with technical terms.
@Suite struct VocabularyTests {
    /// Each word, and what to write instead.
    private static let replaced = [
        "anew": "again", "asked": "request", "census": "roster", "door": "listener",
        "folder": "directory", "heard": "seen", "holdings": "inventory", "keeper": "controller",
        "news": "change", "nobody": "the name of the process or node", "obstacle": "blocker",
        "patience": "timeout", "pulse": "heartbeat", "question": "query", "rival": "conflict",
        "said": "output", "shapes": "presenter", "shelf": "table", "silent": "unreachable",
        "somebody": "the name of the process or node", "told": "notified",
        "upkeep": "reconciler", "wish": "spec", "words": "arguments",
        "book": "registry", "lack": "missing", "lacks": "missing", "mend": "repair",
        "room": "capacity", "say": "print", "says": "reports", "seat": "subscription",
        "tell": "notify", "telling": "notifying", "look": "check", "carry": "execute",
    ]

    /// Names that are part of the API, a setting or a protocol, and therefore cannot change.
    private static let fixedNames: Set<Substring> = [
        "heardMsAgo", "heardSecondsAgo", "metricsFolder", "pluginFolder", "xlatorFolder",
        "silentNodesHeader", "silentPrograms", "votersSilent", "EventNews", "AuthorityLackInfo",
    ]

    /// Words that are such a name on their own, and the files that use it.
    private static let fixedIn: [String: Set<Substring>] = [
        "asked": ["Wire+Cluster"],
        "obstacle": [
            "DeviceMoves", "DeviceText", "MoveRoutes", "RolloutCommand", "RolloutControl",
            "RolloutInfo", "RolloutRecord",
        ],
        "pulse": ["EventStream", "EventsList", "NodeCalls", "NodeGateway"],
        "question": ["BrickGateway", "LeftoverData", "NodeHandlers", "Wire"],
    ]

    @Test func namesUseTechnicalTerms() throws {
        for file in try SourceTree.files(below: "Sources") {
            let fileName = file.path.split(separator: "/").last?.dropLast(".swift".count) ?? ""
            let names = Set(file.lines.flatMap(Self.names)).subtracting(Self.fixedNames)
            for name in names {
                for word in Self.parts(of: name)
                where Self.fixedIn[word]?.contains(fileName) != true {
                    guard let better = Self.replaced[word] else { continue }
                    Issue.record("\(file): rename \(name); instead of \"\(word)\", use \(better)")
                }
            }
        }
    }

    @Test func namesAreSplitIntoWords() {
        let names = Self.names(in: #"let sizedWish = read("a folder") // nobody"#)
        #expect(names.flatMap(Self.parts) == ["let", "sized", "wish", "read"])
    }

    /// Returns the identifiers in a line, without those in string literals and comments.
    private static func names(in line: Substring) -> [Substring] {
        let code = line.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
            .filter { $0.offset.isMultiple(of: 2) }.map(\.element).joined(separator: " ")
        return code.prefix { $0 != "/" }.split { !$0.isLetter }
    }

    private static func parts(of name: Substring) -> [String] {
        name.replacing("ookUp", with: "ookup").reduce(into: "") {
            $0 += $1.isUppercase ? " " + $1.lowercased() : String($1)
        }
        .split(separator: " ").map(String.init)
    }
}
