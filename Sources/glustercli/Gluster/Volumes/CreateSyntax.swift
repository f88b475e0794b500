import CLIClient
import CLICommands
import GD2Error
import GlusterModel

/// The arguments after the name in `gluster volume create`. Unlike in glustercli, keywords can be
/// abbreviated and `arbiter` follows `replica` (GlusterFS cli/src/cli-cmd-parser.c,
/// cli_cmd_volume_create_parse).
struct CreateSyntax {
    private static let keywords: Set<String> = [
        "replica", "arbiter", "thin-arbiter", "disperse", "disperse-data", "redundancy",
        "transport",
    ]

    let parsed: CreateArguments
    /// The confirmation prompt for a layout that is risky, or whose redundancy was chosen
    /// automatically.
    let prompt: String?

    init(_ given: [String], force: Bool) throws(SyntaxRefusal) {
        let tokens = try Self.expanded(given)
        let parsed: CreateArguments
        do throws(GD2Error) { parsed = try CreateArguments(tokens, force: force) } catch {
            throw SyntaxRefusal(error.message)
        }
        self.parsed = parsed
        prompt = Self.confirmation(about: parsed, tokens)
    }

    private static func expanded(_ given: [String]) throws(SyntaxRefusal) -> [String] {
        var tokens: [String] = []
        for word in given {
            if tokens.last == "transport" {
                tokens.append(word.lowercased())
                continue
            }
            guard let keyword = GlusterVerb.match(word, keywords) else {
                tokens.append(word)
                continue
            }
            if keyword.hasSuffix("arbiter"), !tokens.contains("replica") {
                throw SyntaxRefusal("\(keyword) must follow the replica count")
            }
            tokens.append(keyword)
        }
        return tokens
    }

    private static func confirmation(about parsed: CreateArguments, _ tokens: [String]) -> String? {
        if parsed.layout == .replicate(copies: 2, arbiter: false) {
            guard parsed.thinArbiter == nil, !parsed.force else { return nil }
            return "Replica 2 volumes are prone to split-brain. "
                + "Use an arbiter or replica 3 to avoid this. Create the volume anyway?"
        }
        guard case .disperse(let bricks, let redundancy) = parsed.layout else { return nil }
        let data = bricks - redundancy
        if data.nonzeroBitCount != 1 {
            return "With redundancy \(redundancy), each disperse set has \(data) data bricks. "
                + "Writes are faster when the number of data bricks is a power of two. "
                + "Create the volume anyway?"
        }
        guard redundancy > 1, !tokens.contains("redundancy") else { return nil }
        return "No redundancy was specified. Create the volume with redundancy \(redundancy)?"
    }
}
