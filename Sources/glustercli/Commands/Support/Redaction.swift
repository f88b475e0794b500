import Glibc
import GlusterModel

/// Removes secrets from the contents of a support bundle. Errs on the side of removing too much.
enum Redaction {
    static let mark = "(removed)"
    /// GlusterFS logs whole volfiles, with the volume's credentials, and the names that clients
    /// log in with (xlators/protocol/auth/login/src/login.c).
    private static let keywords = [
        "passw", "username", "user name", "login", "secret", "seckey", "token", "bearer",
        "private key", "private-key", "api-key", "apikey", "gd2_", "gd2-1-",
    ]

    static func lines(_ bytes: some Collection<UInt8>) -> [UInt8] {
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return Array(
            lines.map { isSuspect($0) ? Array(mark.utf8) : Array($0) }.joined(separator: [
                UInt8(ascii: "\n")
            ]))
    }

    static func json(_ value: JSONValue) -> JSONValue {
        switch value {
        case .object(let members):
            .object(
                Dictionary(
                    uniqueKeysWithValues: members.map {
                        ($0, isSuspect($0.utf8) ? .string(mark) : json($1))
                    }))
        case .array(let items): .array(items.map(json))
        case .string(let text): isSuspect(text.utf8) ? .string(mark) : value
        case .null, .bool, .integer, .unsigned, .number: value
        }
    }

    private static func isSuspect(_ text: some Sequence<UInt8>) -> Bool {
        let lower = text.map { $0 == 0 ? 32 : UInt8(tolower(Int32($0))) }
        let line = String(decoding: lower, as: UTF8.self)
        return keywords.contains { strstr(line, $0) != nil }
    }
}
