import Crypto
import Formats
import FoundationEssentials
public import GD2Error
import JWTKit

/// Signs requests to gd2-rest over TCP, as GlusterD2's client did: HS256, with the user's name, an
/// expiry and a hash that binds the token to one method and path.
public struct TokenSigner: Sendable {
    private let user: String
    private let secret: String
    private static let life: TimeInterval = 120
    /// RFC 7518, section 3.2: the key must be at least as long as the hash.
    private static let secretBytesMin = 32
    /// Where gd2-rest writes the secret.
    public static let standardFile = "/var/lib/gd2/rest/auth"

    public init(user: String, secret: String) {
        self.user = user
        self.secret = secret
    }

    /// Reads the secret from `--secret-file`, GD2_AUTH_SECRET or this node's own file, in that
    /// order.
    public static func find(user: String, file: String?, environment: [String: String])
        throws(GD2Error)
        -> TokenSigner?
    {
        if let file {
            guard let data = FileManager.default.contents(atPath: file) else {
                throw GD2Error(.invalid, "cannot read secret file \(file)")
            }
            return try TokenSigner(checked: text(data, in: file), from: file, user)
        }
        if let secret = environment["GD2_AUTH_SECRET"], !secret.isEmpty {
            return try TokenSigner(checked: secret, from: "GD2_AUTH_SECRET", user)
        }
        guard let data = FileManager.default.contents(atPath: standardFile) else { return nil }
        return try TokenSigner(checked: text(data, in: standardFile), from: standardFile, user)
    }

    private init(checked secret: String, from source: String, _ user: String) throws(GD2Error) {
        guard secret.utf8.count >= Self.secretBytesMin else {
            throw GD2Error(
                .invalid,
                "the secret in \(source) must be at least \(Self.secretBytesMin) bytes long")
        }
        self.init(user: user, secret: secret)
    }

    private static func text(_ data: Data, in file: String) throws(GD2Error) -> String {
        guard let secret = SecretText([UInt8](data)) else {
            throw GD2Error(.invalid, "cannot read secret file \(file): \(SecretText.expectation)")
        }
        return secret.text.filter { !$0.isWhitespace }
    }

    private struct Claims: JWTPayload {
        var iss: IssuerClaim
        var exp: ExpirationClaim
        var qsh: String

        func verify(using _: some JWTAlgorithm) async throws { try exp.verifyNotExpired() }
    }

    /// `path` must not include the query, because the server hashes it that way.
    func token(method: String, path: String, now: Date = Date()) async throws -> String {
        let hash = SHA256.hash(data: Data("\(method)&\(path)".utf8)).hexadecimal
        let keys = JWTKeyCollection()
        await keys.add(hmac: HMACKey(from: Data(secret.utf8)), digestAlgorithm: .sha256)
        return try await keys.sign(
            Claims(
                iss: IssuerClaim(value: user),
                exp: ExpirationClaim(value: now.addingTimeInterval(Self.life)), qsh: hash))
    }
}
