import ArgumentParser
import CLICommands
import GD2Error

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
    var run: @Sendable (_ arguments: [String], GlusterCluster) async throws -> Reply?

    /// Converts an error to glusterd's format.
    func refusal(_ error: any Error, _ arguments: [String]) -> Refusal {
        var refusal: Refusal
        switch error {
        case let known as Refusal: refusal = known
        case let error as GD2Error: refusal = Refusal(error.message)
        default: refusal = Refusal(Glustercli.message(for: error))
        }
        if let title {
            let volume = namesVolume ? arguments.first.map { "\($0): " } ?? "" : ""
            refusal.line = "\(title): \(volume)failed: \(refusal.line)"
        }
        if let operation {
            refusal.xml = [
                XML("cliOp", operation.name), XML("output", operation.output ?? refusal.message),
            ]
        }
        return refusal
    }

    // MARK: Lookup

    static let all: [GlusterVerb] =
        [
            volumeVerbs, changeVerbs, optionVerbs, brickVerbs, watchVerbs, peerVerbs, snapshotVerbs,
            snapshotStateVerbs, systemVerbs, [GlusterGeo.verb, GlusterState.verb],
        ].flatMap(\.self)

    /// Commands can be abbreviated, as in `vol info`.
    static func find(_ arguments: [String]) throws(Refusal) -> GlusterVerb {
        let nouns = Set(all.map(\.noun))
        guard let first = arguments.first, let noun = match(first, nouns) else {
            throw unknown(arguments, 0)
        }
        let verbs = all.filter { $0.noun == noun }
        if let alone = verbs.first(where: { $0.name == noun }) { return alone }
        guard arguments.count > 1 else {
            throw Refusal("unrecognized command\n\n\(GlusterHelp.usage)")
        }
        guard let name = match(arguments[1], Set(verbs.map(\.verb))),
            let verb = verbs.first(where: { $0.verb == name })
        else { throw unknown([noun] + arguments.dropFirst(), 1) }
        let count = arguments.count - 2
        guard count >= verb.least, count - (arguments.last == "force" ? 1 : 0) <= verb.most else {
            throw Refusal("\nUsage:\n\(verb.name) \(verb.usage)\n")
        }
        return verb
    }

    private static func match(_ word: String, _ known: Set<String>) -> String? {
        if known.contains(word) { return word }
        let begun = known.filter { !word.isEmpty && $0.hasPrefix(word) }
        return begun.count == 1 ? begun.first : nil
    }

    private static func unknown(_ arguments: [String], _ index: Int) -> Refusal {
        if let missing = GlusterHelp.missing(arguments) { return Refusal(missing) }
        let word = arguments.indices.contains(index) ? arguments[index] : ""
        return Refusal("unrecognized word: \(word) (position \(index))\n\n\(GlusterHelp.usage)")
    }

    var noun: String { String(name.prefix { $0 != " " }) }
    private var verb: String { String(name.dropFirst(noun.count + 1)) }

    /// Returns the arguments after the name, which is one or two words long.
    func arguments(_ arguments: [String]) -> [String] {
        Array(arguments.dropFirst(name == noun ? 1 : 2))
    }
}
