import Certificates
import CoreFoundation
import Crypto
import Formats
import FoundationEssentials
import GD2Error
import Glibc
import Logging
import Synchronization
import X509

/// A shared secret with which a node consents in advance to being added to a cluster.
///
/// It replaces both halves of a pairing code. The probing node authenticates in the TLS handshake
/// with a key derived from the secret. The probed node returns its CA's fingerprint with an HMAC,
/// and the probing node then trusts only that CA. Replaying the HMAC is useless without a
/// certificate from the CA.
///
/// A host that is probed by mistake sees the derived public key and can test guesses offline, so
/// the secret must be long and random. That also defeats online guessing.
struct ProbeToken: Sendable {
    let key: Certificate.PrivateKey
    private let secret: [UInt8]

    private static let authorityField = "probe-ca"
    private static let proofField = "probe-proof"

    /// Only printable ASCII counts, so line endings, spaces and byte order marks are ignored.
    /// Returns nil if the secret is too short or repetitive.
    init?(_ contents: [UInt8]) {
        let secret = Array(SecretText.token(in: contents).utf8)
        guard secret.count >= Limits.probeTokenLengthMin,
            Set(secret).count >= Limits.probeTokenDistinctMin
        else { return nil }
        let seed = HMAC<SHA256>.authenticationCode(
            for: Array("gd2 probe key".utf8), using: SymmetricKey(data: secret))
        guard let signing = try? P256.Signing.PrivateKey(rawRepresentation: Array(seed)) else {
            return nil
        }
        self.key = Certificate.PrivateKey(signing)
        self.secret = secret
    }

    /// Returns the metadata that proves that the owner of the CA has this token.
    func proof(authority fingerprint: String) -> [String: String] {
        let code = HMAC<SHA256>.authenticationCode(
            for: Self.message(fingerprint), using: SymmetricKey(data: secret))
        return [Self.authorityField: fingerprint, Self.proofField: Array(code).hexadecimal]
    }

    /// Returns the fingerprint of the CA in `proof`, or nil if the proof is missing or invalid.
    func authority(provenBy proof: [String: String]) -> String? {
        guard let fingerprint = proof[Self.authorityField], let text = proof[Self.proofField],
            let code = [UInt8](hexadecimal: text)
        else { return nil }
        let isValid = HMAC<SHA256>.isValidAuthenticationCode(
            code, authenticating: Self.message(fingerprint), using: SymmetricKey(data: secret))
        return isValid ? fingerprint : nil
    }

    private static func message(_ fingerprint: String) -> [UInt8] {
        Array("gd2 probe ca \(fingerprint)".utf8)
    }
}

/// The file that holds the probe token. It is read at each use.
final class ProbeTokenFile: Sendable {
    let path: String
    private let log: Logger
    /// Anyone who connects can trigger a read, so each problem is logged only once.
    private let logged = Mutex<String?>(nil)

    init(path: String, log: Logger) {
        self.path = path
        self.log = log
    }

    /// Returns nil if the file does not exist. Throws if it exists but cannot be used.
    func read() throws(GD2Error) -> ProbeToken? {
        let access = "run chown root:gd2-store \(path) && chmod 640 \(path)"
        let generate =
            "generate a token with `openssl rand -hex 32`, and use the same one on every node"
        var status = stat()
        guard stat(path, &status) == 0 else {
            if errno == ENOENT { return nil }
            throw unusable("the user gd2-store cannot access the file's directory")
        }
        guard status.st_mode & S_IFMT == S_IFREG, status.st_size <= Limits.probeTokenBytesMax else {
            throw unusable(
                "it is not a regular file, or is larger than \(Limits.probeTokenBytesMax) bytes; "
                    + generate
            )
        }
        guard status.st_mode & (S_IROTH | S_IWOTH) == 0 else {
            throw unusable("it is readable or writable by all users; \(access)")
        }
        guard let contents = FileManager.default.contents(atPath: path) else {
            throw unusable("the user gd2-store cannot read it; \(access)")
        }
        guard let token = ProbeToken(Array(contents)) else {
            throw unusable(
                "the token must have at least \(Limits.probeTokenLengthMin) random "
                    + "characters; \(generate)"
            )
        }
        return token
    }

    /// Returns true if `fingerprint` is that of the token's key.
    func matches(_ fingerprint: String) -> Bool {
        do throws(GD2Error) {
            let token = try read()
            logged.withLock { $0 = nil }
            guard let token else { return false }
            return CertificateChain.fingerprint(of: token.key.publicKey) == fingerprint
        } catch {
            let problem = error.message
            let isNew = logged.withLock { logged in
                defer { logged = problem }
                return logged != problem
            }
            if isNew { log.warning("probe token ignored", metadata: ["error": "\(problem)"]) }
            return false
        }
    }

    private func unusable(_ cause: String) -> GD2Error {
        GD2Error(.notAllowed, "cannot use probe token \(path): \(cause)")
    }
}
