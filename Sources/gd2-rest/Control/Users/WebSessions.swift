import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror

/// The value of `options/web-sessions/<owner>`: one owner's sign-in links and sessions.
///
///     link ──sign in──▶ session ──sign out──▶ ended
///
/// Each step changes the entry with a compare-and-swap, so two nodes cannot both redeem a link.
struct WebSessions: Hashable, Sendable, Codable {
    struct Entry: Hashable, Sendable, Codable {
        enum Phase: String, Sendable, Codable { case link, session, ended }

        var phase = Phase.link
        var digest: String
        /// Seconds since 1970.
        var created: Int64
        var expires: Int64
        /// The digest of the user token that created the link. The entry is valid only while that
        /// token is.
        var parent: String?
        /// Set if another user or a holder of the REST secret created the link.
        var creator: LinkCreator?
    }

    /// User names cannot contain a colon, so no user's token has this prefix.
    private static let prefix = "web:"

    var schema = 1
    /// The name that the history shows.
    var name: String
    /// False for root, the admin group and holders of the cluster secret, who have full access.
    var isUser: Bool
    var entries: [Entry] = []

    init(name: String, isUser: Bool) {
        self.name = name
        self.isUser = isUser
    }

    init?(owner: String, in view: MirrorView) {
        guard owner.allSatisfy(\.isASCII), let key = view.identity?.keys.webSessions(of: owner),
            let found = view.values[key],
            let record = try? RecordCoding.decode(Self.self, from: found.value)
        else { return nil }
        self = record
    }

    static func owner(user: String) -> String { prefix + user }

    /// The owner of the links that a caller without a user creates.
    static func owner(_ origin: Caller.Origin) -> String {
        switch origin {
        case .local(let uid, _): "\(prefix)uid:\(uid)"
        case .network: "\(prefix)cluster:secret"
        }
    }

    static func owns(_ token: UserToken) -> Bool { token.user.hasPrefix(prefix) }

    static let invalidLink = GD2Error(
        .unauthenticated,
        "the sign-in link has expired or was already used; run glustercli web for a new one")
    static let invalidSession = GD2Error(
        .unauthenticated, "the session has ended; run glustercli web to sign in again")

    func index(of token: UserToken, _ phase: Entry.Phase, at seconds: Int64) -> Int? {
        let digest = token.digest
        return entries.firstIndex {
            $0.digest == digest && $0.phase == phase && seconds < $0.expires
        }
    }

    /// Returns the current rights of `token`, or nil if it is not valid in that phase.
    func grant(of token: UserToken, _ phase: Entry.Phase, at seconds: Int64, in view: MirrorView)
        -> Grant?
    {
        guard let index = index(of: token, phase, at: seconds) else { return nil }
        if entries[index].creator?.isAdmin(at: seconds, in: view) == false { return nil }
        guard isUser else { return .everything }
        guard let user = StoredUser(name, in: view) else { return nil }
        guard let parent = entries[index].parent else { return user.grant }
        return user.tokens.contains { $0.digest == parent && $0.isValid(at: seconds) }
            ? user.grant : nil
    }

    /// Used and ended entries also count towards the limit. Otherwise a viewer could sign in and
    /// out until the history has no other records.
    mutating func addLink(
        _ token: UserToken, parent: String?, creator: LinkCreator? = nil, at seconds: Int64
    ) throws(GD2Error) {
        entries.removeAll { max($0.created + Limits.webSessionSeconds, $0.expires) <= seconds }
        guard entries.count < Limits.webLinksMax else {
            throw GD2Error(
                .notAllowed,
                "cannot create a sign-in link: \(name) has reached the limit of \(entries.count) "
                    + "links in \(Limits.webSessionSeconds / 3_600) hours; "
                    + "sign in with an API token instead")
        }
        entries.append(
            Entry(
                digest: token.digest, created: seconds, expires: seconds + Limits.webLinkSeconds,
                parent: parent, creator: creator))
    }

    mutating func redeem(_ link: UserToken, for session: UserToken, at seconds: Int64)
        throws(GD2Error)
    {
        guard let index = index(of: link, .link, at: seconds) else { throw Self.invalidLink }
        entries[index].phase = .session
        entries[index].digest = session.digest
        entries[index].expires = seconds + Limits.webSessionSeconds
    }

    mutating func end(_ session: UserToken, at seconds: Int64) {
        if let index = index(of: session, .session, at: seconds) { entries[index].phase = .ended }
    }
}
