import Crypto
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import HTTPTypes
import Hummingbird
import HummingbirdCore
import JWTKit
import Networks
import RESTAPI
import RESTControl
import StoreMirror

/// Authenticates callers. Users are looked up in the last view of the store, so they can still read
/// while the store is down.
struct Authorizer: Sendable {
    let adminGroup: String
    let mirror: StoreMirror
    /// The subnets that may read metrics without a token.
    let scrapers: [Subnet]
    /// Returns GD2's HMAC secret, or nil if this node has never connected to the store.
    /// Throws if the secret is revoked.
    let secret: @Sendable () throws -> [UInt8]?

    /// GD2's claims. `qsh` binds a token to a method and a path.
    private struct Claims: JWTPayload {
        var iss: IssuerClaim
        var exp: ExpirationClaim
        var qsh: String

        func verify(using _: some JWTAlgorithm) async throws { try exp.verifyNotExpired() }
    }

    /// Returns the caller with its user and grant. A token takes precedence over a certificate or a
    /// uid.
    func identify(_ caller: Caller, _ request: Request) async throws -> Caller {
        let fields = request.headers[.authorization]?.split(separator: " ") ?? []
        let bearer =
            fields.count == 2 && fields[0].lowercased() == "bearer" ? String(fields[1]) : nil
        var caller = caller
        if request.uri.path == API.metrics.description.path, let address = IPAddress(caller.place),
            scrapers.contains(where: { $0.contains(address) })
        {
            caller.grant = .viewer
            return caller
        }
        if bearer == nil { try Self.checkSite(request) }
        let isSignIn = request.method == .post && request.uri.path == API.webSignIn.description.path
        if let user = try caller.asUser(token: bearer, in: mirror.view, isSignIn: isSignIn) {
            return user
        }
        switch caller.origin {
        case .local(let uid, let gid): try checkUser(uid, gid)
        case .network:
            try await checkToken(bearer, method: request.method.rawValue, path: request.uri.path)
        }
        caller.grant = .everything
        return caller
    }

    /// A browser presents its certificate, or uses a forwarded socket, even for another site's page
    /// (https://www.w3.org/TR/fetch-metadata/, section 2.3).
    private static func checkSite(_ request: Request) throws(GD2Error) {
        let site = HTTPField.Name("Sec-Fetch-Site").flatMap { request.headers[$0] }
        guard site == "cross-site" || site == "same-site" else { return }
        throw GD2Error(.unauthenticated, "cross-site browser requests require a token")
    }

    private func checkUser(_ uid: UInt32, _ gid: UInt32) throws {
        if uid == 0 || uid == geteuid() { return }
        if let group = UserDatabase.group(named: adminGroup) {
            if group.id == gid { return }
            if let name = UserDatabase.userName(uid), group.members.contains(name) { return }
        }
        throw GD2Error(
            .notAllowed,
            "uid \(uid) is not allowed to manage the cluster; run as root or as a member of group "
                + "\(adminGroup)"
        )
    }

    private func checkToken(_ bearer: String?, method: String, path: String) async throws {
        guard let bearer else {
            throw GD2Error(
                .unauthenticated,
                "requests over TCP require a token; "
                    + "send the header \"Authorization: bearer TOKEN\""
            )
        }
        guard let secret = try secret() else {
            throw GD2Error(
                .unavailable,
                "cannot verify the token: the signing secret has not been loaded from the store "
                    + "(etcd) yet; see systemctl status gd2-store"
            )
        }
        let keys = JWTKeyCollection()
        await keys.add(hmac: HMACKey(from: Data(secret)), digestAlgorithm: .sha256)
        let claims: Claims
        do { claims = try await keys.verify(bearer, as: Claims.self) } catch {
            // An unsigned token fails here too: the key set has no key for "none".
            throw GD2Error(.unauthenticated, "the token is invalid or has expired")
        }
        guard claims.qsh == Self.hash("\(method)&\(path)") else {
            throw GD2Error(
                .unauthenticated,
                "the token was issued for a different request: "
                    + "its qsh claim does not match the hash of this request's method and path")
        }
    }

    private static func hash(_ text: String) -> String {
        SHA256.hash(data: Data(text.utf8)).hexadecimal
    }
}
