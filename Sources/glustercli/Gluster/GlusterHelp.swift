/// The help pages, grouped as in GlusterFS's cli/src/cli-cmd-misc.c.
enum GlusterHelp {
    private struct Page {
        /// The words before `help`.
        var command: String
        var subject: String
    }

    static let usage = """
         Usage: gluster [options] <help> <peer> <pool> <volume>
         Options:
         --help                Show the help pages
         --version             Show the version
         --print-logdir        Show the log directory
         --print-statedumpdir  Show the statedump directory
         --mode=script         Disable confirmation prompts
         --xml                 Print the output as XML
         --timeout=<SECONDS>   Set how long to wait for a response


        """

    private static let pages = [
        Page(command: "peer", subject: "peer"), Page(command: "volume", subject: "volume"),
        Page(command: "volume bitrot", subject: "bitrot"),
        Page(command: "volume quota", subject: "quota"),
        Page(command: "snapshot", subject: "snapshot"), Page(command: "global", subject: "global"),
    ]
    /// This page is for GlusterFS's own tools, so the index omits it.
    private static let systemPage = Page(command: "system::", subject: "system")

    static var index: String {
        let lines = pages.map { page in
            " " + "\(page.command) help".padded(25) + "- list the \(page.subject) commands\n"
        }
        return lines.joined() + "\n"
    }

    /// Returns the text for `help`, `help all` or `COMMAND help`, or nil for any other command.
    static func answer(to arguments: [String]) -> String? {
        var tokens = GlusterVerb.expanded(arguments)
        if tokens.first == "help" { return arguments.count == 1 ? index : pages.map(text).joined() }
        if tokens.count == 2, arguments.count == 3, arguments[2] == "help" { tokens.append("help") }
        let command = tokens.joined(separator: " ")
        return (pages + [systemPage]).first { "\($0.command) help" == command }.map(text)
    }

    /// Returns the error for a glusterd command that gd2 does not implement.
    static func missing(_ command: String) -> String? {
        let advice = [
            "nfs-ganesha": "to serve NFS, run glustercli gateway create NAME "
                + "--address ADDRESS/LENGTH --nodes NODE,... and then glustercli export create; "
                + "to stop serving NFS, run glustercli gateway delete",
            "system:: fsm": "gd2 does not keep a separate log of peer state changes; "
                + "use glustercli events instead",
        ]
        return advice[command].map { "gluster \(command): not supported; \($0)" }
    }

    private static func text(_ page: Page) -> String {
        let title = "gluster \(page.subject) commands"
        let verbs = GlusterVerb.all.filter { subject(of: $0) == page.subject }
        let lines = verbs.map { "\($0.synopsis) - \($0.summary)\n" }.sorted().joined()
        return "\n\(title)\n\(String(repeating: "=", count: title.count + 1))\n\n\(lines)\n\n"
    }

    private static func subject(of verb: GlusterVerb) -> String {
        if verb.name == "volume bitrot" { return "bitrot" }
        if verb.name.hasSuffix("quota") { return "quota" }
        switch verb.noun {
        case "peer", "pool": return "peer"
        case "volume", "snapshot": return verb.noun
        case "system::": return "system"
        default: return "global"
        }
    }
}
