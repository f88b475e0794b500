import FeatureAPI
import Formats
import GD2Error
import GlusterModel
import Networks

/// The formats of text values. Each accepts what the API returns, so that every dump can be read.
enum Texts {
    static var plain: Format<String> { matching("text") { !$0.isEmpty } }
    static var file: Format<String> { matching("the path of a file") { !$0.isEmpty } }
    static var node: Format<String> { name(253, marks: "-_.:", keepsCase: true) }
    static var shortName: Format<String> { name(32, marks: "-_") }
    static var scheduleName: Format<String> { name(220, marks: "-_", keepsCase: true) }
    static var userName: Format<String> { name(64, marks: "-_.@") }

    static var smbUser: Format<String> {
        name(32, marks: "-_.", reserved: ["root", "nobody"])
    }

    static var exportName: Format<String> {
        name(
            64, marks: "-_.", keepsCase: true, reserved: ["global", "globals", "homes", "printers"])
    }

    static var volumeName: Format<String> {
        checked("a name") { try VolumeName(validating: $0).description }
    }

    static var targetURL: Format<String> { checked("a URL") { try BackupLocation($0).url } }

    static var address: Format<String> {
        matching("HOST or HOST:PORT") { HostAddress(typed: $0) != nil || PeerPort($0) != nil }
    }

    /// ssh would take a leading hyphen for an option.
    static var ssh: Format<String> {
        matching("an SSH destination such as root@h2") {
            isName($0, marks: "-_.@:/[]") && !$0.hasPrefix("-")
        }
    }

    static var subnet: Format<String> {
        matching("an IP address or a subnet, such as 192.168.7.0/24") { isSubnet($0) }
    }

    static var gatewayAddress: Format<String> {
        matching("an address with its prefix length, such as 192.168.7.50/24") {
            $0.contains("/") && isSubnet($0)
        }
    }

    /// An element of `auth.allow`.
    static var client: Format<String> {
        matching("an address, a subnet or a host name") { (text: String) -> Bool in
            let isNumeric = text.allSatisfy { $0.isNumber || $0 == "." || $0 == "/" }
            if isNumeric { return isSubnet(text) }
            return !text.contains { $0.isWhitespace || $0 == "," }
        }
    }

    static var path: Format<String> {
        normalized("a path that starts with /, without . or .. components") {
            VolumePath($0)?.description
        }
    }

    static var device: Format<String> {
        // In `device add`, a final slash selects all disks in a directory.
        normalized("the absolute path of one disk or directory, without a final /") {
            $0.hasSuffix("/") ? nil : VolumePath($0)?.description
        }
    }

    static var brick: Format<String> {
        checked("NODE:/PATH") { (text: String) throws -> String in
            guard let colon = text.firstRange(of: ":/")?.lowerBound, colon > text.startIndex else {
                throw GD2Error(.invalid, "invalid brick \(text.quoted); expected NODE:/PATH")
            }
            let directory = try BrickPath(validating: String(text[colon...].dropFirst()))
            return "\(text[..<colon]):\(directory)"
        }
    }

    static var interval: Format<String> {
        matching("whole days or an even part of a day, such as 15m, 6h, 1d or 1w") {
            isInterval($0)
        }
    }

    static var drillInterval: Format<String> {
        matching("an interval such as 1d or 1w, or never") { $0 == "never" || isInterval($0) }
    }

    static var timeOfDay: Format<String> {
        matching("a time of day as HH:MM") { Recurrence.minuteOfDay($0) != nil }
    }

    static var timeZone: Format<String> {
        matching("a time zone such as Europe/Berlin") { ZoneRules.isName($0) }
    }

    static var mailbox: Format<String> { matching("an e-mail address") { $0.contains("@") } }

    static var hostPattern: Format<String> {
        matching("a quoted pattern such as \"{node}.example.net\"") { _ in true }
    }

    /// A URL with `scheme` or its TLS variant. The error omits the URL, which may hold a password.
    static func url(_ scheme: String) -> Format<String> {
        checked("a URL") { (text: String) throws -> String in
            let parts = text.lowercased().split(separator: "/", omittingEmptySubsequences: false)
            let schemes: [String] = ["\(scheme):", "\(scheme)s:"]
            guard parts.count > 2, schemes.contains(String(parts[0])), parts[1].isEmpty,
                !parts[2].isEmpty, !parts[2].contains("@")
            else {
                throw GD2Error(
                    .invalid,
                    "expected \(scheme)://HOST or \(scheme)s://HOST, without a user or password")
            }
            return text
        }
    }

    static func choice(_ choices: [String]) -> Format<String> {
        matching("one of " + choices.joined(separator: ", ")) { choices.contains($0) }
    }

    static func matching(_ expected: String, _ isValid: @escaping (String) -> Bool) -> Format<
        String
    > {
        normalized(expected) { isValid($0) ? $0 : nil }
    }

    private static func normalized(_ expected: String, _ parse: @escaping (String) -> String?)
        -> Format<String>
    {
        Format<String>.scalar(expected, isPlain: false, parse: parse, show: { $0 })
    }

    /// Reports the error of `parse` as the problem.
    private static func checked(_ expected: String, _ parse: @escaping (String) throws -> String)
        -> Format<String>
    {
        let base = matching(expected) { _ in true }
        return Format<String>(
            read: { (value: YAMLNode, position: Position) -> String? in
                guard let text = base.read(value, position) else { return nil }
                do {
                    return try parse(text)
                } catch {
                    position.report(String("\(error)".prefix(400)))
                    return nil
                }
            }, write: base.write)
    }

    /// The API stores most names in lower case.
    private static func name(
        _ bytesMax: Int, marks: String, keepsCase: Bool = false, reserved: [String] = []
    ) -> Format<String> {
        checked("a name") { (text: String) throws -> String in
            guard text.utf8.count <= bytesMax, isName(text, marks: marks) else {
                throw GD2Error(
                    .invalid,
                    "invalid name \(text.quoted); expected 1 to \(bytesMax) letters, digits or "
                        + "any of \(marks.quoted)")
            }
            guard !reserved.contains(text.lowercased()) else {
                throw GD2Error(.invalid, "the name \(text.quoted) is reserved; choose another")
            }
            return keepsCase ? text : text.lowercased()
        }
    }

    private static func isName(_ text: String, marks: String) -> Bool {
        !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || marks.contains($0)) }
    }

    private static func isSubnet(_ text: String) -> Bool { (try? Subnet(text)) != nil }

    private static func isInterval(_ text: String) -> Bool {
        (try? Recurrence(every: text, at: nil)) != nil
    }
}
