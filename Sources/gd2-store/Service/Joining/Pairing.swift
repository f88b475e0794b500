import Certificates
import FoundationEssentials
import Synchronization
import X509

/// The pairing code of a node that has not joined a cluster. Only one code is valid at a time.
final class Pairing: Sendable {
    private let shown = Mutex<(fingerprint: String, until: Date)?>(nil)

    /// Creates a code that is valid for `seconds` and replaces the previous one.
    func show(authority: Certificate, seconds: TimeInterval) throws -> (code: String, until: Date) {
        let key = KeyPair.newKey()
        let until = Date().addingTimeInterval(seconds)
        let secret = try JoinSecret(
            authorityFingerprint: CertificateChain.fingerprint(of: authority), key: key,
            addresses: [])
        shown.withLock {
            $0 = (CertificateChain.fingerprint(of: key.publicKey), until)
        }
        return (secret.text, until)
    }

    func matches(_ fingerprint: String, now: Date) -> Bool {
        shown.withLock { $0.map { $0.fingerprint == fingerprint && $0.until > now } ?? false }
    }

    /// Invalidates the code, which can be used only once.
    func end() { shown.withLock { $0 = nil } }
}
