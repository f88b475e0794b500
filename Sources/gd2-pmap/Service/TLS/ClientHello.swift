import COpenSSL

/// Distinguishes GlusterFS from HTTPS by peeking at the ClientHello. GlusterFS sends neither SNI
/// nor ALPN (`socket.c`, `ssl_setup_connection_prefix`). The same is true of `curl --no-alpn` with
/// an IP address.
final class ClientHello: Sendable {
    /// A longer ClientHello is not from GlusterFS.
    static let longest = 16 << 10

    // Any thread may create connections from the context (ssl(7), openssl-threads(7)).
    private nonisolated(unsafe) let context: OpaquePointer

    init?() {
        guard let context = SSL_CTX_new(TLS_server_method()) else { return nil }
        gd2_tls_peek_only(context)
        self.context = context
    }

    deinit { SSL_CTX_free(context) }

    /// Whether the ClientHello has SNI or ALPN. Returns nil if more bytes are needed.
    func isNamed(_ bytes: some Sequence<UInt8>) -> Bool? {
        let bytes = Array(bytes)
        switch gd2_tls_hello(context, bytes, Int32(bytes.count)) {
        case 0: return false
        case 1: return true
        default: return bytes.count < Self.longest ? nil : true
        }
    }
}
