import NIOSSL
import RESTControl

/// The TLS configuration for HTTPS, with either the configured certificate or the cluster's.
struct ServerCertificate: Sendable {
    private(set) var tls: TLSConfiguration
    private(set) var report: HTTPSReport

    init(_ configuration: RESTConfiguration, node: HTTPSNode, renews: Bool) throws {
        let chain: [NIOSSLCertificate]
        let key: NIOSSLPrivateKey
        if configuration.tlsCertificate.isEmpty {
            let identity = try node.identity(extraHosts: configuration.tlsNames, renews: renews)
            chain = try NIOSSLCertificate.fromPEMBytes(Array(identity.chain.utf8))
            key = try NIOSSLPrivateKey(bytes: Array(identity.key.utf8), format: .pem)
            report = identity.report
        } else {
            chain = try NIOSSLCertificate.fromPEMFile(configuration.tlsCertificate)
            key = try NIOSSLPrivateKey(file: configuration.tlsKey, format: .pem)
            report = HTTPSReport(try Self.summary(of: chain), isConfigured: true)
        }
        tls = TLSConfiguration.makeServerConfiguration(
            certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(key))
        guard !configuration.tlsClientCa.isEmpty else { return }
        let roots = try NIOSSLCertificate.fromPEMFile(configuration.tlsClientCa)
        tls.trustRoots = .certificates(roots)
        // A client certificate is optional, but it must be valid if it is presented.
        tls.certificateVerification = .optionalVerification
        report.clientCA = try Self.summary(of: roots)
    }

    /// Identifies a file by its first certificate and its earliest expiry.
    private static func summary(of all: [NIOSSLCertificate]) throws -> HTTPSReport.Summary {
        guard let first = all.first, let end = all.map({ Int64($0.notValidAfter) }).min() else {
            throw NIOSSLError.failedToLoadCertificate
        }
        return HTTPSReport.Summary(der: try first.toDERBytes(), expires: end)
    }
}
