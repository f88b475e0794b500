import CLIClient
import FoundationEssentials

/// `get-state` writes the daemon's state to a file in glusterd's format, for monitoring tools
/// (glusterd-handler.c, `glusterd_get_state`).
struct GlusterState {
    var directory = "/var/run/gluster"
    var file: String?
    /// `detail` or `volumeoptions`.
    var form: String?

    private static let usage =
        "[<daemon>] [[odir </path/to/output/dir/>] [file <filename>]] [detail|volumeoptions]"

    static let verb = GlusterVerb(
        name: "get-state", usage: usage,
        summary: "Get local state representation of mentioned daemon"
    ) { arguments, cluster in
        let request = try GlusterState(arguments)
        let path = try request.path()
        let lines =
            request.form == "volumeoptions"
            ? try await StateReport.optionLines(cluster)
            : try await StateReport(cluster, listsClients: request.form == "detail").lines()
        let text = lines.map { $0 + "\n" }.joined()
        do { try Data(text.utf8).write(to: URL(filePath: path)) } catch {
            throw Refusal("Failed to get daemon state: Failed to open file at \(path): \(error)")
        }
        // This command has no XML form.
        try write("glusterd state dumped to \(path)\n")
        return nil
    }

    /// Follows `cli_cmd_get_state_parse` in GlusterFS's cli/src/cli-cmd-parser.c.
    init(_ arguments: [String]) throws(SyntaxRefusal) {
        let unclear = SyntaxRefusal("Problem parsing arguments. Check usage.")
        guard arguments.count <= 6 else { throw unclear }
        var rest = arguments[...]
        while let word = rest.popFirst() {
            let isFirst = rest.count == arguments.count - 1
            if word == "odir" || word == "file" {
                guard let value = rest.popFirst() else { throw SyntaxRefusal() }
                if word == "odir" { directory = value } else { file = value }
            } else if rest.isEmpty, word == "detail" || word == "volumeoptions" {
                form = word
            } else if !isFirst, !rest.isEmpty {
                throw unclear
            } else if word != "glusterd" {
                throw SyntaxRefusal("glusterd is the only supported daemon.")
            }
        }
    }

    private func path() throws(Refusal) -> String {
        let failure = "Failed to get daemon state: Output directory"
        guard FileManager.default.fileExists(atPath: directory) else {
            throw Refusal("\(failure) \(directory) does not exist.")
        }
        guard FileManager.default.fileExists(atPath: "\(directory)/.") else {
            throw Refusal("\(failure) does not exist. \(directory) points to a file.")
        }
        let now = Date().formatted(.iso8601.dateSeparator(.omitted).timeSeparator(.omitted))
        let stamp: String = now.replacing("T", with: "_").filter { $0 != "Z" }
        let name = file ?? "glusterd_state_\(stamp)"
        return directory.hasSuffix("/") ? directory + name : "\(directory)/\(name)"
    }
}
