package import GD2Error

/// A command that one of GlusterFS's tools sends to all nodes. glusterd runs any program named
/// `peer_*` and copies any file in its working directory (glusterd-geo-rep.c,
/// `glusterd_op_stage_sys_exec` and `glusterd_op_stage_copy_file`). gd2 accepts only these forms.
package enum ToolCommand: Hashable, Sendable {
    case copy(ToolFile)
    /// `add_secret_pub`, which appends the file to the user's `authorized_keys`.
    case authorize(user: String, ToolFile)
    /// `program` is the file name without `peer_`.
    case execute(program: String, arguments: [String])

    /// Parses `copy FILE` or `execute PROGRAM ARGUMENT...`.
    package init(_ line: [String]) throws(GD2Error) {
        guard line.count >= 2, line[0] == "execute" || (line[0] == "copy" && line.count == 2) else {
            throw GD2Error(
                .invalid, "invalid command: expected \"copy FILE\" or \"execute PROGRAM\"")
        }
        let (name, arguments) = (line[1], Array(line.dropFirst(2)))
        if line[0] == "copy" {
            self = .copy(try ToolFile(name))
            return
        }
        guard let forms = Self.forms[name] else {
            throw GD2Error(
                .invalid,
                "gsync peer_\(name) command not found. gd2 supports only these programs: "
                    + Self.forms.keys.sorted().joined(separator: ", "))
        }
        let isValid = forms.contains { form in
            form.count == arguments.count && zip(form, arguments).allSatisfy { Self.fits($1, $0) }
        }
        guard isValid else {
            let usage = forms.map { ([name] + $0).joined(separator: " ") }
            throw GD2Error(
                .invalid, "invalid arguments: expected " + usage.joined(separator: " | "))
        }
        if name == "add_secret_pub" {
            self = .authorize(user: arguments[0], try ToolFile(arguments[1]))
        } else {
            self = .execute(program: name, arguments: arguments)
        }
    }

    /// The file whose contents travel with the command.
    package var file: ToolFile? {
        switch self {
        case .copy(let file), .authorize(_, let file): file
        case .execute: nil
        }
    }

    /// glusterd skips unreachable nodes. The Python tools rely on that to show them as `DOWN`
    /// (extras/cliutils/cliutils.py), and `glusterfind query` to return a partial result.
    package var skipsUnreachableNodes: Bool {
        switch self {
        case .copy(let file), .authorize(_, let file): file.directories != ["geo-replication"]
        case .execute(let program, _): program != "gsec_create"
        }
    }

    /// The arguments that each program accepts. Uppercase ones are placeholders.
    private static let forms: [String: [[String]]] = [
        "add_secret_pub": [["NAME", "KEYFILE"]],
        "eventsapi.py": [
            ["node-status"], ["node-reload"], ["node-webhook-test", "URL", "TEXT", "TEXT"],
        ],
        "georep-sshkey.py": [["node-generate", "."], ["node-generate", "no-prefix"]],
        "gsec_create": [[], ["container"]],
        "mountbroker.py": [
            ["node-status"], ["node-setup", "PATH", "NAME"], ["node-add", "NAME", "NAME"],
            ["node-remove", "NAME", "NAME"], ["node-remove", ".", "NAME"],
            ["node-remove", "NAME", "."], ["node-remove", ".", "."],
        ],
    ]

    private static func fits(_ argument: String, _ pattern: String) -> Bool {
        guard (1...ToolLimits.argumentBytes).contains(argument.utf8.count),
            argument.utf8.allSatisfy({ $0 >= 0x20 })
        else { return false }
        switch pattern {
        case "TEXT": return true
        case "URL": return argument.hasPrefix("http://") || argument.hasPrefix("https://")
        case "KEYFILE": return argument.hasSuffix(".pub")
        case "NAME": return argument.wholeMatch(of: #/[A-Za-z0-9_][A-Za-z0-9_.\-]*/#) != nil
        case "PATH":
            return argument.wholeMatch(of: #/(?:/[A-Za-z0-9_][A-Za-z0-9_.\-]*)+/?/#) != nil
        default: return argument == pattern
        }
    }
}

/// A file that the tools distribute, relative to glusterd's working directory.
package struct ToolFile: Hashable, Sendable {
    package let directories: [String]
    package let name: String

    package init(_ path: String) throws(GD2Error) {
        let parts = path.split(separator: "/").map(String.init)
        let directories = Array(parts.dropLast())
        guard let name = parts.last, Self.isKnown(name, in: directories.joined(separator: "/"))
        else {
            throw GD2Error(
                .invalid,
                "invalid file \"\(path)\": expected events/webhooks.json, events/config.json, "
                    + "glusterfind/.keys/*_secret.pem.pub or "
                    + "geo-replication/*common_secret.pem.pub")
        }
        self.directories = directories
        self.name = name
    }

    private static func isKnown(_ name: String, in directory: String) -> Bool {
        guard name.wholeMatch(of: #/[A-Za-z0-9_.\-]+/#) != nil else { return false }
        switch directory {
        case "events": return ["webhooks.json", "config.json"].contains(name)
        case "glusterfind/.keys": return name.hasSuffix("_secret.pem.pub")
        case "geo-replication": return name.hasSuffix("common_secret.pem.pub")
        default: return false
        }
    }
}
