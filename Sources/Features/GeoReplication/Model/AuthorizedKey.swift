package import Feature

/// A key in `authorized_keys` that geo-replication or glusterfind has added.
package struct AuthorizedKey: Hashable, Sendable, Codable {
    /// The argument is unused.
    package static let list = NodeQuery<Bool, [AuthorizedKey]>("ssh-keys.list")
    /// Takes an ``id``. A theft report waits this long for each key if a node hangs.
    package static let revoke = NodeAction<String, Bool>("ssh-keys.revoke", timeout: .seconds(10))

    package var user: String
    /// The public key in Base64.
    package var key: String
    /// glusterfind's `SESSION_VOLUME`. Nil for another site's key.
    package var session: String?

    package init(user: String, key: String, session: String? = nil) {
        self.user = user
        self.key = key
        self.session = session
    }

    /// The last letters and digits of the key, so that a user can find its line.
    package var id: String { String(key.filter { $0.isLetter || $0.isNumber }.suffix(12)) }

    /// Returns the Base64 field of a line with a public key. The field begins with the length of
    /// the key's type (RFC 4253, 6.6).
    package static func key(in line: String) -> String? {
        let fields: [Substring] = line.split(whereSeparator: \.isWhitespace)
        return fields.first { $0.wholeMatch(of: #/AAAA[A-Za-z0-9+/]{40,}=*/#) != nil }
            .map { String($0) }
    }
}
