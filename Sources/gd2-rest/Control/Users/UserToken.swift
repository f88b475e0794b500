import Crypto
import Formats
import FoundationEssentials

/// A user's bearer token, `gd2_USER_SECRET`. Secret scanners can recognize it by its prefix.
struct UserToken: Sendable {
    let text: String
    let user: String
    private static let prefix = "gd2_"

    init(newFor user: String) {
        let secret = SymmetricKey(size: .bits256).withUnsafeBytes { Array($0).hexadecimal }
        text = "\(Self.prefix)\(user)_\(secret)"
        self.user = user
    }

    /// Nil for another kind of token.
    init?(_ text: String) {
        guard text.hasPrefix(Self.prefix) else { return nil }
        let rest = text.dropFirst(Self.prefix.count)
        self.text = text
        user = String(rest[..<(rest.lastIndex(of: "_") ?? rest.endIndex)])
    }

    /// The store keeps only this digest. The secret is random, so a slow hash would add nothing.
    var digest: String { SHA256.hash(data: Data(text.utf8)).hexadecimal }
}
