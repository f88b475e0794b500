package import GD2Error
import GlusterModel

/// The location of a repository, in the forms that restic accepts (internal/backend/location).
/// Errors never quote the text, because users paste keys into it.
package struct BackupLocation: Hashable, Sendable, Encodable {
    package enum Kind: String, Sendable, Encodable { case s3, sftp, directory }

    package let kind: Kind
    /// The normalized text.
    package let url: String
    /// For SFTP. These are safe in an ssh_config(5).
    package private(set) var user = "", host = "", port = 22
    /// For a directory.
    package private(set) var path = ""

    package init(_ input: String) throws(GD2Error) {
        var text = input[...]
        while text.first?.isWhitespace == true { text.removeFirst() }
        while text.last?.isWhitespace == true { text.removeLast() }
        guard text.utf8.count <= 1_000, text.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7f }) else {
            throw Self.invalid("up to 1,000 bytes without control characters")
        }
        // A slash and a combining mark form one Character.
        let isPath = text.utf8.first == UInt8(ascii: "/")
        let scheme = isPath ? "" : text.prefix { $0 != ":" && $0 != "/" }
        let rest = text.dropFirst(scheme.count + 1)
        switch scheme.lowercased() {
        case "s3": (kind, url) = (.s3, try Self.s3(rest))
        case "sftp":
            (kind, url) = (.sftp, "sftp:" + rest)
            try parseSFTP(rest)
        case "", "local", "file":
            guard let path = VolumePath(String(scheme.isEmpty ? text : rest))?.description,
                path != "/", path.last?.isWhitespace == false
            else {
                throw Self.invalid("the absolute path of a directory, without . or .. components")
            }
            (kind, url, self.path) = (.directory, path, path)
        default:
            throw Self.invalid("s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH or /PATH")
        }
    }

    /// restic would take the bucket in `s3://BUCKET/PATH` for a host.
    private static func s3(_ text: Substring) throws(GD2Error) -> String {
        let scheme = ["https://", "http://"].first { text.lowercased().hasPrefix($0) }
        let parts = text.dropFirst(scheme?.count ?? 0).split(separator: "/")
        guard !text.contains("@") else {
            throw GD2Error(
                .invalid,
                "invalid target URL: access keys are not allowed in the URL; "
                    + "put them in the credentials file (--credentials)")
        }
        guard !text.hasPrefix("/"), parts.count >= 2, isPlain(parts[0], marks: "-_.:[]"),
            parts.dropFirst().allSatisfy({ isPlain($0, marks: "-_.=+") && $0 != ".." })
        else { throw invalid("s3:https://HOST/BUCKET or s3:https://HOST/BUCKET/PREFIX") }
        return "s3:" + (scheme ?? "https://") + parts.joined(separator: "/")
    }

    /// internal/backend/sftp/config.go.
    private mutating func parseSFTP(_ text: Substring) throws(GD2Error) {
        let form = "sftp:USER@HOST:/PATH or sftp://USER@HOST:PORT//PATH, without a password"
        let isURL = text.hasPrefix("//")
        let body = text.dropFirst(isURL ? 2 : 0)
        let login = body.prefix { $0 != (isURL ? "/" : ":") }
        let directory = body.dropFirst(login.count + 1)
        guard let at = login.lastIndex(of: "@"), !directory.isEmpty else {
            throw Self.invalid(form)
        }
        var server = login[login.index(after: at)...]
        if let colon = server.lastIndex(of: ":"), !server.hasSuffix("]") {
            let digits = server[server.index(after: colon)...]
            guard Self.isPlain(digits, marks: ""), let number = UInt16(digits), number > 0 else {
                throw Self.invalid(form)
            }
            (port, server) = (Int(number), server[..<colon])
        }
        let isBracketed = server.hasPrefix("[") && server.hasSuffix("]")
        if isBracketed { server = server.dropFirst().dropLast() }
        // In USER@HOST:2222/PATH, restic takes the port for a directory.
        let first = directory.prefix { $0 != "/" && $0 != ":" }
        guard Self.isPlain(login[..<at], marks: "-_.@"), !server.hasPrefix("-"),
            Self.isPlain(server, marks: isBracketed ? ":." : "-_."), !directory.hasPrefix("~"),
            isURL ? !directory.contains(where: "%?#".contains) : UInt16(first) == nil
        else { throw Self.invalid(form) }
        (user, host) = (String(login[..<at]), String(server))
    }

    private static func isPlain(_ text: Substring, marks: String) -> Bool {
        !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || marks.contains($0)) }
    }

    private static func invalid(_ expected: String) -> GD2Error {
        GD2Error(.invalid, "invalid target URL: expected \(expected)")
    }
}
