import Certificates
import FoundationEssentials
import GD2Error
import GRPCNIOTransportHTTP2Posix
import NIOCore
import NIOSSL
import SwiftASN1
import Synchronization
import X509

/// TLS settings for the endpoints of an external etcd, loaded from the configured files.
struct EndpointTLS: Sendable {
    private let roots: CertificateStore
    /// The client certificate chain in DER, leaf first. Empty if no certificate is configured.
    private let chain: [[UInt8]]
    private let key: String

    /// Throws ``GD2Error`` if a file is unreadable or invalid.
    init(_ configuration: StoreConfiguration) throws {
        if configuration.etcdCa.isEmpty {
            roots = .systemTrustRoots
        } else {
            let text = try Self.text(configuration.etcdCa, for: "etcd-ca")
            let found = try Self.parsed(configuration.etcdCa, for: "etcd-ca") {
                try PEMDocument.parseMultiple(pemString: text).map(Certificate.init(pemDocument:))
            }
            roots = CertificateStore(found)
        }
        guard !configuration.etcdCertificate.isEmpty else {
            (chain, key) = ([], "")
            return
        }
        let pem = try Self.text(configuration.etcdCertificate, for: "etcd-certificate")
        let documents = try Self.parsed(configuration.etcdCertificate, for: "etcd-certificate") {
            try PEMDocument.parseMultiple(pemString: pem)
        }
        let shown = try Self.parsed(configuration.etcdCertificate, for: "etcd-certificate") {
            try documents.map(Certificate.init(pemDocument:))
        }
        let key = try Self.text(configuration.etcdKey, for: "etcd-key")
        let own = try Self.parsed(configuration.etcdKey, for: "etcd-key") {
            [try Certificate.PrivateKey(pemEncoded: key)]
        }
        guard shown.first?.publicKey == own.first?.publicKey else {
            throw GD2Error(
                .invalid,
                "the key in \(configuration.etcdKey) (etcd-key) does not match the certificate in "
                    + "\(configuration.etcdCertificate) (etcd-certificate)"
            )
        }
        (chain, self.key) = (documents.map(\.derBytes), key)
    }

    private static func text(_ path: String, for name: String) throws(GD2Error) -> String {
        if let text = TextFile.read(path) { return text }
        throw GD2Error(
            .invalid,
            "cannot read \(path) (\(name)); check that the file exists and that user gd2-store "
                + "can read it and its parent directories"
        )
    }

    private static func parsed<Value>(
        _ path: String, for name: String, _ parse: () throws -> [Value]
    ) throws(GD2Error) -> [Value] {
        if let found = try? parse(), !found.isEmpty { return found }
        throw GD2Error(.invalid, "\(path) (\(name)) is not a valid PEM file")
    }

    /// Returns the transport security for `url`. If the server certificate is rejected, `refused`
    /// is called with the reason.
    func security(
        to url: EndpointURL, refused: @escaping @Sendable (String) -> Void
    ) -> HTTP2ClientTransport.Posix.TransportSecurity {
        guard url.isEncrypted else { return .plaintext }
        let place = url.place
        let roots = roots
        let verify = NodeTLS.verify { leaf, others in
            var verifier = Verifier(rootCertificates: roots) {
                RFC5280Policy()
                ServerIdentityPolicy(
                    serverHostname: place.isAddress ? nil : place.host,
                    serverIP: place.isAddress ? place.host : nil)
            }
            let result = await verifier.validate(
                leaf: leaf, intermediates: CertificateStore(others))
            guard case .couldNotValidate(let failures) = result else { return true }
            let why = failures.first.map { "\($0.policyFailureReason)" }
            refused(
                "server certificate rejected: "
                    + (why ?? "not signed by a CA in the etcd-ca file"))
            return false
        }
        guard !chain.isEmpty else {
            return .tls { tls in
                tls.serverCertificateVerification = .noHostnameVerification
                tls.customVerificationCallback = verify
            }
        }
        return .mTLS(
            certificateChain: chain.map { .bytes($0, format: .der) },
            privateKey: .bytes(Array(key.utf8), format: .pem)
        ) { tls in
            tls.serverCertificateVerification = .noHostnameVerification
            tls.customVerificationCallback = verify
        }
    }
}
