import AsyncHTTPClient
import FoundationEssentials
import GD2Error
import Glibc
import NIOHTTPCompression
import NIOSSL
import Synchronization

/// The certificates that a client trusts and presents.
struct ClientTLS: Hashable {
    private let trust: APIClient.Trust
    private var certificate: String?
    private var key: String?
    /// The contents of the CA file, so that a changed file selects a new client.
    private var authority: Data?

    /// Clients are kept until the process exits, because an HTTPClient must be shut down before it
    /// is released.
    private static let clients = Mutex<[ClientTLS: HTTPClient]>([:])

    /// For each endpoint. gd2 combines concurrent quota changes, so plugins send many at once.
    private static let connectionsMax = 32

    init(_ trust: APIClient.Trust, _ credentials: APIClient.Credentials) {
        self.trust = trust
        // A pipe, as in --cacert <(...), can be read only once.
        var status = stat()
        if case .authority(let path) = trust, stat(path, &status) == 0,
            status.st_mode & S_IFMT == S_IFREG
        {
            authority = FileManager.default.contents(atPath: path)
        }
        if case .certificate(let certificate, let key) = credentials {
            (self.certificate, self.key) = (certificate, key)
        }
    }

    var hasFiles: Bool {
        if case .authority = trust { true } else { certificate != nil }
    }

    func client() throws(GD2Error) -> HTTPClient {
        try Self.clients.withLock { clients throws(GD2Error) in
            if let known = clients[self] { return known }
            var configuration = HTTPClient.Configuration.singletonConfiguration
            configuration.connectionPool.retryConnectionEstablishment = false
            configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit =
                Self.connectionsMax
            configuration.decompression = .enabled(limit: .size(APIClient.answerBytes))
            configuration.tlsConfiguration = try tls()
            let new = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
            clients[self] = new
            return new
        }
    }

    private func tls() throws(GD2Error) -> TLSConfiguration {
        var tls = TLSConfiguration.makeClientConfiguration()
        switch trust {
        case .system: break
        case .authority(let path):
            tls.trustRoots = .certificates(try Self.certificates(path, "--cacert"))
        case .anybody: tls.certificateVerification = .none
        }
        guard let certificate, let key else { return tls }
        tls.certificateChain = try Self.certificates(certificate, "--client-cert").map {
            .certificate($0)
        }
        guard let found = try? NIOSSLPrivateKey(file: key, format: .pem) else {
            throw GD2Error(
                .invalid,
                "cannot read a PEM private key from \(key); specify the key file with --client-key")
        }
        tls.privateKey = .privateKey(found)
        // ALPN lets gd2-pmap distinguish this from GlusterFS's TLS and hand the connection to
        // gd2-rest.
        tls.applicationProtocols = ["http/1.1"]
        return tls
    }

    private static func certificates(_ path: String, _ flag: String) throws(GD2Error)
        -> [NIOSSLCertificate]
    {
        guard FileManager.default.isReadableFile(atPath: path) else {
            throw GD2Error(.invalid, "cannot read \(flag) file \(path)")
        }
        let found = (try? NIOSSLCertificate.fromPEMFile(path)) ?? []
        guard !found.isEmpty else {
            throw GD2Error(.invalid, "\(flag) \(path) contains no PEM certificate")
        }
        return found
    }
}
