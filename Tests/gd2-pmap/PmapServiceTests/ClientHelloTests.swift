import COpenSSL
import Seeded
import Testing

@testable import PmapService

@Suite struct ClientHelloTests {
    /// What an OpenSSL client sends first.
    private static func hello(server: String? = nil, protocols: [UInt8] = []) throws -> [UInt8] {
        let context = try #require(SSL_CTX_new(TLS_client_method()))
        defer { SSL_CTX_free(context) }
        let ssl = try #require(SSL_new(context))
        defer { SSL_free(ssl) }
        let output = try #require(BIO_new(BIO_s_mem()))
        SSL_set_bio(ssl, BIO_new(BIO_s_mem()), output)
        if let server {
            _ = server.withCString {
                SSL_ctrl(
                    ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, Int(TLSEXT_NAMETYPE_host_name),
                    UnsafeMutableRawPointer(mutating: $0))
            }
        }
        if !protocols.isEmpty { SSL_set_alpn_protos(ssl, protocols, UInt32(protocols.count)) }
        SSL_connect(ssl)
        var bytes = [UInt8](repeating: 0, count: 4_096)
        let count = BIO_read(output, &bytes, Int32(bytes.count))
        try #require(count > 0)
        return Array(bytes.prefix(Int(count)))
    }

    @Test func onlyAHelloWithoutSNIOrALPNMayBeGlusterFS() throws {
        let reconcile = try #require(ClientHello())
        let http = [UInt8(8)] + Array("http/1.1".utf8)
        #expect(reconcile.isNamed(try Self.hello()) == false)
        #expect(reconcile.isNamed(try Self.hello(server: "h1.example.net")) == true)
        #expect(reconcile.isNamed(try Self.hello(protocols: http)) == true)
        #expect(reconcile.isNamed(try Self.hello(server: "h1", protocols: http)) == true)
    }

    @Test func aPartialHelloIsNotClassified() throws {
        let reconcile = try #require(ClientHello())
        let whole = try Self.hello()
        for count in 0..<whole.count { #expect(reconcile.isNamed(whole.prefix(count)) == nil) }
        #expect(reconcile.isNamed(whole + [0x17, 3, 3]) == false)
    }

    /// Any input is classified once it exceeds the maximum length.
    @Test func aCorruptHelloIsEventuallyClassified() throws {
        let reconcile = try #require(ClientHello())
        let whole = try Self.hello(server: "h1")
        var random = SplitMix(seed: 1)
        for _ in 0..<2_000 {
            let bytes = random.bend(whole)
            _ = reconcile.isNamed(bytes)
            let long = bytes + [UInt8](repeating: 0, count: ClientHello.longest)
            #expect(reconcile.isNamed(long) != nil)
        }
    }
}
