import Crypto
import Formats
import FoundationEssentials
import StoreAPI
import StoreMirror

/// The admin credential that created a sign-in link. The link and its session end with it.
enum LinkCreator: Hashable, Sendable, Codable {
    /// `token` is a digest, or nil for a client certificate.
    case user(name: String, token: String?)
    case secret(digest: String)

    /// Nil for root and the admin group, who have no credential to revoke.
    init?(_ caller: Caller, in view: MirrorView) {
        if let name = caller.user {
            self = .user(name: name, token: caller.token?.digest)
        } else if caller.isLocal {
            return nil
        } else {
            self = .secret(digest: Self.secretDigest(in: view))
        }
    }

    func isAdmin(at seconds: Int64, in view: MirrorView) -> Bool {
        switch self {
        case .secret(let digest): return digest == Self.secretDigest(in: view)
        case .user(let name, let token):
            guard let stored = StoredUser(name, in: view), stored.grant == .everything else {
                return false
            }
            guard let token else { return true }
            return stored.tokens.contains { $0.digest == token && $0.isValid(at: seconds) }
        }
    }

    private static func secretDigest(in view: MirrorView) -> String {
        let stored: [UInt8]? = view.identity.flatMap { view.values[$0.keys.restTokenSecret]?.value }
        return SHA256.hash(data: Data(stored ?? [])).hexadecimal
    }
}
