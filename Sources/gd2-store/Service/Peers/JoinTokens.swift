import Certificates
import FoundationEssentials
import GD2Error
import GlusterModel
import StoreAPI
import X509

/// Join tokens of the cluster, and the pairing code of this node.
struct JoinTokens: Sendable {
    let node: NodeParts
    let store: any KeyValueStore
    let upstream: Upstream
    let joins: Joins
    let pairing: Pairing

    private var keys: StoreKeys { node.state.keys }

    func create(
        seconds: UInt32, uses: UInt32, replacing old: PeerID? = nil
    ) async throws -> (JoinToken, secret: String) {
        let root = try check(seconds: seconds, uses: uses)
        try await dropOld()
        let key = KeyPair.newKey()
        let id = CertificateChain.fingerprint(of: key.publicKey)
        let now = Int64(Date().timeIntervalSince1970)
        var token = StoredToken(
            created: now, expires: now + Int64(seconds), usesLeft: Int(uses))
        token.replaces = old
        let revision = try await store.txn(
            if: [], then: [.put(key: keys.token(id), value: RecordCoding.encode(token))]
        ).revision
        try await node.peers.wait(for: revision)
        let voters = [node.own] + node.peers.otherVoters
        let secret = try JoinSecret(
            authorityFingerprint: CertificateChain.fingerprint(of: root), key: key,
            addresses: voters.compactMap { node.peers.peer($0) }.flatMap { peer in
                peer.nodeAddresses.prefix(2).map(\.description)
            })
        return (
            JoinToken(
                id: id, created: token.created, expires: token.expires, usesLeft: token.usesLeft),
            secret.text
        )
    }

    /// Throws as ``create(seconds:uses:)`` would. Returns the CA that the token would refer to.
    @discardableResult func check(seconds: UInt32, uses: UInt32) throws -> Certificate {
        guard (1...Limits.tokenSecondsMax).contains(seconds) else {
            throw GD2Error(
                .invalid,
                "token lifetime must be between 1 and \(Limits.tokenSecondsMax) seconds, got "
                    + "\(seconds)"
            )
        }
        guard (1...Limits.tokenUsesMax).contains(uses) else {
            throw GD2Error(
                .invalid,
                "uses per token must be between 1 and \(Limits.tokenUsesMax), got \(uses)")
        }
        let now = Date()
        let count = node.peers.tokens.values.count { $0.isUsable(now: now) }
        guard count < Limits.tokensMax else {
            throw GD2Error(
                .tooManyRequests,
                "cannot create a token: the limit of \(Limits.tokensMax) tokens has been reached; "
                    + "find unused tokens with glustercli peer token list, and revoke them with "
                    + "glustercli peer token revoke ID"
            )
        }
        return try authority()
    }

    private func dropOld() async throws {
        let now = Date()
        for id in node.peers.tokens.filter({ !$0.value.isUsable(now: now) }).keys.prefix(50) {
            _ = try await store.txn(if: [], then: [.delete(key: keys.token(id))])
        }
    }

    func all() async throws -> [JoinToken] {
        try upstream.check()
        return try await store.list(prefix: keys.tokens).values.compactMap { value in
            guard let token = try? RecordCoding.decode(StoredToken.self, from: value.value),
                token.isUsable(now: Date())
            else { return nil }
            return JoinToken(
                id: String(value.key.dropFirst(keys.tokens.count)), created: token.created,
                expires: token.expires, usesLeft: token.usesLeft)
        }
    }

    func revoke(_ id: String) async throws {
        let token = try await token(id)
        _ = try await store.txn(if: [], then: [.delete(key: keys.token(token.id))])
    }

    /// Finds a token by its ID, a unique prefix of the ID, or its secret.
    func token(_ text: String) async throws -> JoinToken {
        let id =
            text.hasPrefix(JoinSecret.prefix)
            ? CertificateChain.fingerprint(of: try JoinSecret(text).key.publicKey) : text
        let found = try await all().filter { $0.id.hasPrefix(id) && !id.isEmpty }
        guard let token = found.first, found.count == 1 else {
            throw GD2Error(
                .notFound,
                found.isEmpty
                    ? "token \(id) does not exist; see glustercli peer token list"
                    : "token ID \(id) is ambiguous (\(found.count) matches); specify more "
                        + "characters of the ID"
            )
        }
        return token
    }

    func pair(seconds: UInt32) async throws -> (code: String, until: Date) {
        let root = try await checkPair(seconds: seconds)
        return try pairing.show(authority: root, seconds: TimeInterval(seconds))
    }

    /// Throws as ``pair(seconds:)`` would. Returns the CA that the code would refer to.
    @discardableResult func checkPair(seconds: UInt32) async throws -> Certificate {
        guard (1...Limits.pairSecondsMax).contains(seconds) else {
            throw GD2Error(
                .invalid,
                "pairing code lifetime must be between 1 and \(Limits.pairSecondsMax) seconds, "
                    + "got \(seconds)"
            )
        }
        try await joins.checkEmpty()
        return try authority()
    }

    func authority() throws -> Certificate {
        guard let root = try node.certificates.ownRoot() else {
            throw GD2Error(.internal, "this node has no CA certificate")
        }
        return root
    }
}
