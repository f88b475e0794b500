import Crypto
import Formats
import FoundationEssentials

/// A plugin, as the owner of claims.
package struct ClaimOwner: Sendable {
    /// Written into each claim's mark. A plugin changes only claims that have its name.
    let name: String
    /// The prefix of each volume, snapshot and directory name.
    let prefix: String

    package init(name: String, prefix: String) {
        self.name = name
        self.prefix = prefix
    }

    package static func problems(prefix: String) -> [String] {
        let isValid =
            (1...Limits.prefixBytes).contains(prefix.utf8.count) && (prefix + "x").isPlainName
            && !prefix.hasPrefix("-")
        let expected = "1 to \(Limits.prefixBytes) letters, digits, - and _"
        return isValid ? [] : ["invalid volume-prefix \"\(prefix)\": expected \(expected)"]
    }

    /// Returns the name in gd2 for the runtime's name of a claim or snapshot. Two names can have
    /// the same key, so the mark holds the full name.
    func key(_ name: String) throws(ClaimError) -> String {
        guard (1...Limits.nameBytes).contains(name.utf8.count) else {
            throw ClaimError(.invalid, "invalid name: expected 1 to \(Limits.nameBytes) bytes")
        }
        if name.utf8.count <= Limits.literalNameBytes, (prefix + name).isPlainName {
            return prefix + name
        }
        let readable = name.unicodeScalars.prefix(24).map { "x\($0)".isPlainName ? "\($0)" : "_" }
        return "\(prefix)\(readable.joined())-\(name.shortDigest)"
    }
}

/// Records who created a pool entry or a gd2 snapshot, and from what.
struct ClaimMark: Hashable, Sendable, Codable {
    var owner: String
    var name: String
    /// The handle of the claim or snapshot that was copied.
    var origin: String?
    /// Unix time. Only in pools.
    var created: Int64?
    /// True for a snapshot that exists only while a volume is cloned.
    var isTemporary: Bool?

    func encoded() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }

    static func decoded(_ text: String) -> ClaimMark? {
        try? JSONDecoder().decode(Self.self, from: Data(text.utf8))
    }
}

extension String {
    /// 64 bits of the SHA-256, in hexadecimal.
    var shortDigest: String { SHA256.hash(data: Data(utf8)).prefix(8).hexadecimal }

    /// 64 random bits, in hexadecimal.
    package static func nonce() -> String {
        (0..<8).map { _ in UInt8.random(in: 0...255) }.hexadecimal
    }
}
