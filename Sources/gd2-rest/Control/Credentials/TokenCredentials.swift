import Feature
import GD2Error
import RESTAPI
import StoreAPI
import StoreMirror

/// The store has only hashes of users' tokens. They count as shared anyway, because a stolen disk
/// may hold a token file, and a thief can create tokens.
struct UserTokenCredentials: Credentials {
    let local: LocalStore

    var kinds: [String] { ["user-token"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        try tokens { _ in true }
    }

    func tokens(where isIncluded: (Grant) -> Bool) throws(GD2Error) -> [Credential] {
        let view = local.mirror.view
        guard let keys = view.identity?.keys else { return [] }
        var found: [Credential] = []
        for record in view.values.below(keys.users) {
            let user = try record.credentialRecord(StoredUser.self)
            if isIncluded(user.grant) { found += user.tokens.map { Self.credential($0, of: user) } }
        }
        return found
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        if call != nil {
            do { try await revoke(change.credential) } catch { throw GD2Error(converting: error) }
        }
        return DryRunInfo(changes: [change.credential.loss])
    }

    func revoke(_ token: Credential) async throws {
        let name = String((token.subject ?? "").prefix { $0 != "/" })
        let key = { (keys: StoreKeys) in keys.user(name) }
        try await local.update(at: key) { (old: StoredUser?) -> StoredUser? in
            var user = old
            user?.tokens.removeAll { token.versions.contains($0.digest) }
            return user
        }
    }

    private static func credential(_ token: StoredUser.Token, of user: StoredUser) -> Credential {
        var credential = Credential(
            kind: "user-token", subject: "\(user.name)/\(token.id)",
            grants: "the \(user.grant.role.rawValue) role for \(user.grant.scope)",
            versions: [token.digest],
            replacement: .command("glustercli user token create \(user.name)"),
            revocation: .builtIn, expires: token.expires)
        credential.elsewhere = "give the client a new token, and revoke this one"
        if let expires = token.expires {
            credential.isTemporary = expires &- token.created <= Limits.credentialNoticeSeconds
        }
        return credential
    }
}

struct JoinTokenCredentials: Credentials {
    let local: LocalStore

    var kinds: [String] { ["join-token"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let tokens = try await local.calls.tokens()
        return tokens.map { (token: JoinToken) -> Credential in
            var credential = Credential(
                kind: "join-token", subject: String(token.id.prefix(12)),
                grants: "membership in the cluster", versions: [token.id],
                replacement: .command("glustercli peer token create"), revocation: .builtIn,
                expires: token.expires)
            credential.isTemporary = true
            return credential
        }
    }

    func apply(_ change: CredentialChange, for call: RouteCall?, _ core: any VolumeCore)
        async throws(GD2Error) -> DryRunInfo
    {
        if call != nil { try await revoke(change.credential) }
        return DryRunInfo(changes: [change.credential.loss])
    }

    func revoke(_ token: Credential) async throws(GD2Error) {
        for id in token.versions { try await local.calls.revokeToken(id) }
    }
}

/// What gd2 presents to webhooks and to the SMTP server.
struct ReceiverCredentials: Credentials {
    let events: EventLog

    var kinds: [String] { ["webhook", "smtp-password"] }

    func list(_ core: any VolumeCore) async throws(GD2Error) -> [Credential] {
        let view = events.view
        guard let keys = view.identity?.keys else { return [] }
        var found: [Credential] = []
        for record in view.values.below(keys.webhookList) {
            let hook = try record.credentialRecord(StoredWebhook.self)
            // Without a token or a secret, the URL alone authorizes a sender.
            let secrets: [String] = [hook.token, hook.secret].compactMap { $0 }
            let host = hook.url.split(whereSeparator: { "/?#".contains($0) }).dropFirst().first
            let server = host?.split(separator: "@").last ?? ""
            var credential = Credential(
                kind: "webhook",
                subject: String(record.key.dropFirst(keys.webhookList.count).prefix(12)),
                grants: "sending events to \(server)",
                versions: secrets.isEmpty ? [hook.url] : secrets,
                replacement: .command("glustercli events webhook create URL --secret -"),
                revocation: .command("glustercli events webhook delete URL"))
            credential.elsewhere =
                "change the token, secret or URL at the receiver, and delete the old webhook"
            found.append(credential)
        }
        guard let record = view.values[keys.mail] else { return found }
        let account = try record.credentialRecord(StoredMail.self).account
        guard let password = account.password else { return found }
        var mail = Credential(
            kind: "smtp-password", grants: "sending e-mail through \(account.server)",
            versions: [password],
            replacement: .command("glustercli events email enable SERVER --user USER ..."),
            revocation: .command("glustercli events email disable"))
        mail.elsewhere = "change the password on the SMTP server"
        return found + [mail]
    }
}

extension KeyValue {
    /// The error omits the decoder's message, which could quote a secret.
    fileprivate func credentialRecord<Record: Decodable>(_ type: Record.Type) throws(GD2Error)
        -> Record
    {
        do { return try RecordCoding.decode(type, from: value) } catch {
            throw GD2Error(.internal, "cannot decode store record \(key)")
        }
    }
}
