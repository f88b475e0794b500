import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror

/// The value of `options/users/<name>`. It contains the tokens, so they are deleted with the user.
struct StoredUser: Hashable, Sendable, Codable {
    struct Token: Hashable, Sendable, Codable {
        var digest: String
        /// Seconds since 1970.
        var created: Int64
        var expires: Int64?
        var note: String?

        var id: String { String(digest.prefix(12)) }

        func isValid(at seconds: Int64) -> Bool { seconds < expires ?? .max }
    }

    var schema = 1
    var name: String
    var grant: Grant
    var tokens: [Token] = []

    /// A user without tokens.
    init(_ name: String, _ request: UserReq) throws(GD2Error) {
        guard name.utf8.count <= 64,
            name.wholeMatch(of: /[a-z0-9][a-z0-9._@-]*/.matchingSemantics(.unicodeScalar)) != nil
        else {
            throw GD2Error(
                .invalid,
                "invalid user name \"\(name)\": expected 1 to 64 letters, digits or . _ @ - "
                    + "characters, starting with a letter or digit"
            )
        }
        if let count = request.volumes?.count, !(1...Limits.userVolumesMax).contains(count) {
            throw GD2Error(
                .invalid,
                "expected 1 to \(Limits.userVolumesMax) volume names or patterns for the user, "
                    + "got \(count)"
            )
        }
        for volume in request.volumes ?? []
        where volume.isEmpty || volume.wholeMatch(of: /[A-Za-z0-9_-]{0,255}\*?/) == nil {
            throw GD2Error(
                .invalid,
                "invalid volume pattern \"\(volume)\": expected a volume name, or a prefix "
                    + "followed by *"
            )
        }
        guard request.role != .provisioner || request.volumes != nil else {
            throw GD2Error(
                .invalid,
                "a user with the provisioner role must be restricted to specific volumes; "
                    + "add a volume name or pattern, such as --volume 'k8s-*'")
        }
        self.name = name
        grant = Grant(role: request.role, volumes: request.volumes)
    }

    init?(_ name: String, in view: MirrorView) {
        guard name.allSatisfy(\.isASCII), let key = view.identity?.keys.user(name.lowercased()),
            let found = view.values[key],
            let user = try? RecordCoding.decode(Self.self, from: found.value)
        else { return nil }
        self = user
    }

    static func unknown(_ name: String) -> GD2Error {
        GD2Error(.notFound, "user \(name) does not exist; see glustercli user list")
    }

    var info: UserInfo {
        UserInfo(
            name: name, role: grant.role, volumes: grant.volumes,
            tokens: tokens.map {
                UserTokenInfo(
                    id: $0.id, user: name, created: $0.created, expires: $0.expires, note: $0.note)
            })
    }

    func accepts(_ token: UserToken, at seconds: Int64) -> Bool {
        let digest = token.digest
        return tokens.contains { $0.digest == digest && $0.isValid(at: seconds) }
    }

    /// Adds a token, and removes expired tokens first.
    mutating func add(_ token: UserToken, _ request: UserTokenReq, at seconds: Int64)
        throws(GD2Error)
    {
        guard (1...Limits.userTokenDaysMax * 86_400).contains(request.validSeconds ?? 1) else {
            throw GD2Error(
                .invalid,
                "a token's lifetime must be between 1 second and \(Limits.userTokenDaysMax) days")
        }
        guard request.note?.utf8.count ?? 0 <= Limits.noteBytes else {
            throw GD2Error(.invalid, "the note is too long: the limit is \(Limits.noteBytes) bytes")
        }
        tokens.removeAll { !$0.isValid(at: seconds) }
        guard tokens.count < Limits.userTokensMax else {
            throw GD2Error(
                .conflict,
                "user \(name) already has the maximum of \(tokens.count) tokens; revoke one first")
        }
        tokens.append(
            Token(
                digest: token.digest, created: seconds,
                expires: request.validSeconds.map { seconds + Int64($0) }, note: request.note))
    }
}
