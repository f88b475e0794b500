import Glibc
import GlusterModel

/// Redacts the contents of a support bundle. Other programs' secrets have no known format, so every
/// line or value with a suspect phrase is removed too.
enum BundleFilter {
    private static let mark = Redaction.mark

    static func lines(_ bytes: some Collection<UInt8>) -> [UInt8] {
        let lines = Redaction.bytes(Array(bytes)).split(
            separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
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
        case .string(let text): isSuspect(text.utf8) ? .string(mark) : .string(Redaction.text(text))
        case .null, .bool, .integer, .unsigned, .number: value
        }
    }

    private static func isSuspect(_ text: some Sequence<UInt8>) -> Bool {
        let lower = text.map { $0 == 0 ? 32 : UInt8(tolower(Int32($0))) }
        let line = String(decoding: lower, as: UTF8.self)
        return Redaction.suspectPhrases.contains { strstr(line, $0) != nil }
    }
}
