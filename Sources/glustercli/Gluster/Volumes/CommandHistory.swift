import Formats
import Glibc
import GlusterModel

/// glusterd's cmd_history.log, which administrators and support tools read to see what was changed
/// from a node. `glustercli history` has the changes of all clients.
enum CommandHistory {
    private static let path = "/var/log/glusterfs/cmd_history.log"
    private static let queries: Set<String> = ["get", "help", "help-xml", "info", "list", "status"]

    /// Returns the entry for a command, or nil if the command is not logged. `system::` commands
    /// are not, because their arguments may be secrets.
    static func entry(_ verb: GlusterVerb, _ arguments: [String], failure: String?) -> String? {
        var command = verb.name.split(separator: " ").map { String($0) } + arguments
        guard ["volume", "peer", "snapshot"].contains(verb.noun),
            !command.contains(where: queries.contains)
        else { return nil }
        if verb.name == "volume set" {
            // volume set VOLUME KEY VALUE [KEY VALUE]...
            for index in stride(from: 4, to: command.count, by: 2) {
                command[index] = Redaction.value(command[index], named: command[index - 1])
            }
        }
        let result = failure.map { "FAILED : \($0)" } ?? "SUCCESS"
        let text = "\(command.joined(separator: " ")) : \(result)"
        return Redaction.text(text).nonEmptyLines.joined(separator: " ")
    }

    /// Does nothing if the user may not write to the log.
    static func append(_ verb: GlusterVerb, _ arguments: [String], failure: String? = nil) {
        guard let entry = entry(verb, arguments, failure: failure) else { return }
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        let line = Array("[\(timestamp()) +0000]  : \(entry)\n".utf8)
        _ = Glibc.write(descriptor, line, line.count)
    }

    private static func timestamp() -> String {
        var now = timespec()
        var parts = tm()
        clock_gettime(CLOCK_REALTIME, &now)
        gmtime_r(&now.tv_sec, &parts)
        var text = [CChar](repeating: 0, count: 32)
        let count = strftime(&text, 32, "%F %T", &parts)
        let seconds = String(decoding: text[..<count].map { UInt8($0) }, as: UTF8.self)
        return "\(seconds).\(String(1_000_000 + now.tv_nsec / 1_000).dropFirst())"
    }
}
