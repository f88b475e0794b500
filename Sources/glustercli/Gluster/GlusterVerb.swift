import ArgumentParser
import CLICommands
import GD2Error
import GlusterModel

/// One line of `gluster help`.
struct GlusterVerb: Sendable {
    /// `volume start`
    var name: String
    /// The syntax of the arguments after the name.
    var usage: String
    var summary: String
    /// The minimum number of arguments after the name.
    var least = 0
    /// The maximum number of arguments after the name, not counting a final `force`.
    var most = Int.max
    /// The prefix of error messages, as in `volume start: gv0: failed: …`. Nil for no prefix.
    var title: String?
    var namesVolume = true
    /// The `cliOp` and `output` elements of an XML error. Nil if the error has neither.
    var operation: (name: String, output: String?)?
    /// Whether the `output` element of an XML error defaults to the whole error line.
    var outputsErrorLine = false
    /// Whether a failure exits with status 1 even under `--xml`.
    var failsUnderXML = false
    var run: @Sendable (_ arguments: [String], GlusterCluster) async throws -> Reply?

    /// Converts an error to glusterd's format.
    func refusal(_ error: any Error, _ arguments: [String]) -> Refusal {
        var refusal: Refusal
        switch error {
        case let known as Refusal: refusal = known
        case let error as GD2Error: refusal = Refusal(error.glusterMessage)
        default: refusal = Refusal(Glustercli.message(for: error))
        }
        if let title {
            let volume = namesVolume ? arguments.first.map { "\($0): " } ?? "" : ""
            refusal.line = "\(title): \(volume)failed: \(refusal.line)"
        }
        // Under `--xml`, these go to standard output.
        refusal.message = Redaction.text(refusal.message)
        refusal.line = Redaction.text(refusal.line)
        if let operation {
            let output = operation.output ?? (outputsErrorLine ? refusal.line : refusal.message)
            refusal.xml = [XML("cliOp", operation.name), XML("output", output)]
        }
        return refusal
    }

    // MARK: Lookup

    static let all: [GlusterVerb] =
        [
            volumeVerbs, changeVerbs, optionVerbs, brickVerbs, watchVerbs, topVerbs, peerVerbs,
            snapshotVerbs,
            snapshotStateVerbs, systemVerbs, maintenanceVerbs,
            [GlusterGeo.verb, GlusterState.verb],
        ].flatMap(\.self)

    /// Commands can be abbreviated, as in `vol info`.
    static func find(_ arguments: [String]) throws -> GlusterVerb {
        let tokens = expanded(arguments)
        guard let noun = tokens.first else { throw unknown(arguments, 0) }
        let verbs = all.filter { $0.noun == noun }
        if let alone = verbs.first(where: { $0.name == noun }) { return alone }
        if let missing = GlusterHelp.missing(noun), verbs.isEmpty { throw Refusal(missing) }
        guard arguments.count > 1 else {
            throw UnknownCommand(text: "unrecognized command\n\n\(GlusterHelp.usage)")
        }
        let name = tokens.joined(separator: " ")
        guard let verb = verbs.first(where: { $0.name == name }) else {
            if let missing = GlusterHelp.missing("\(noun) \(arguments[1])") {
                throw Refusal(missing)
            }
            throw unknown(arguments, 1)
        }
        let count = arguments.count - 2
        let isForced = arguments.last == "force"
        guard count >= verb.least, count - (isForced ? 1 : 0) <= verb.most else {
            throw Refusal(verb.usageText)
        }
        return verb
    }

    /// Returns the noun and the verb in full, stopping at a word that is unknown or ambiguous.
    static func expanded(_ arguments: [String]) -> [String] {
        let nouns = Set(all.map(\.noun)).union(["help", "global", "nfs-ganesha", "quit", "exit"])
        guard let first = arguments.first, let noun = match(first, nouns) else { return [] }
        let verbs = Set(all.filter { $0.noun == noun }.map(\.verb)).union(["help"])
        guard arguments.count > 1, let verb = match(arguments[1], verbs) else { return [noun] }
        return [noun, verb]
    }

    static func isQuit(_ arguments: [String]) -> Bool {
        let noun = expanded(arguments).first
        return noun == "quit" || noun == "exit"
    }

    /// Returns `word` if it is known, or else the only known word that starts with it.
    static func match(_ word: String, _ known: Set<String>) -> String? {
        if known.contains(word) { return word }
        let begun = known.filter { !word.isEmpty && $0.hasPrefix(word) }
        return begun.count == 1 ? begun.first : nil
    }

    private static func unknown(_ arguments: [String], _ index: Int) -> UnknownCommand {
        let word = arguments.indices.contains(index) ? arguments[index] : ""
        return UnknownCommand(
            text: "unrecognized word: \(word) (position \(index))\n\n\(GlusterHelp.usage)")
    }

    var usageText: String { "\nUsage:\n\(synopsis)\n" }
    var synopsis: String { usage.isEmpty ? name : "\(name) \(usage)" }
    var noun: String { String(name.prefix { $0 != " " }) }
    private var verb: String { String(name.dropFirst(noun.count + 1)) }

    /// Returns the arguments after the name, which is one or two words long.
    func arguments(_ arguments: [String]) -> [String] {
        Array(arguments.dropFirst(name == noun ? 1 : 2))
    }
}
