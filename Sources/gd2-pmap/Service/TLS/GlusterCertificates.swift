import COpenSSL
import Glibc

/// The certificates and the server-side TLS context for GlusterFS management encryption.
final class GlusterCertificates: Sendable {
    private static let names = ["glusterfs.pem", "glusterfs.key", "glusterfs.ca"]

    struct Fault: Error, CustomStringConvertible {
        let description: String
    }

    // Any thread may create connections from the context (openssl-threads(7)).
    private nonisolated(unsafe) let context: OpaquePointer

    /// Returns nil if none of the files exists. The unit substitutes a one-byte file for a missing
    /// one.
    static func load(
        from directory: String, prefix: String = ""
    ) throws(Fault) -> GlusterCertificates? {
        let names = names.map { prefix + $0 }
        let missing = names.filter { !isThere(directory + "/" + $0) }
        guard missing.count < names.count else { return nil }
        guard missing.isEmpty else {
            throw Fault(
                description: "TLS files are missing or empty: \(missing.joined(separator: ", "))")
        }
        return try GlusterCertificates(names, in: directory)
    }

    private static func isThere(_ path: String) -> Bool {
        var file = stat()
        return stat(path, &file) == 0 && file.st_size > 1
    }

    private init(_ names: [String], in directory: String) throws(Fault) {
        ERR_clear_error()
        guard let context = SSL_CTX_new(TLS_server_method()) else {
            throw Fault(description: openSSLReason())
        }
        self.context = context
        gd2_tls_configure(context)
        let paths = names.map { directory + "/" + $0 }
        let (chain, key, authority) = (paths[0], paths[1], paths[2])
        guard SSL_CTX_use_certificate_chain_file(context, chain) == 1 else {
            throw Fault(description: "\(names[0]): \(openSSLReason())")
        }
        guard SSL_CTX_use_PrivateKey_file(context, key, SSL_FILETYPE_PEM) == 1 else {
            throw Fault(description: "\(names[1]): \(openSSLReason())")
        }
        guard SSL_CTX_load_verify_locations(context, authority, nil) == 1 else {
            throw Fault(description: "\(names[2]): \(openSSLReason())")
        }
        // A client certificate is optional here, because HTTP clients may not have one.
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nil)
    }

    deinit { SSL_CTX_free(context) }

    func session() -> TLSSession? { SSL_new(context).flatMap(TLSSession.init) }
}

/// Returns and clears OpenSSL's last error message on this thread.
func openSSLReason() -> String {
    let code = ERR_peek_last_error()
    ERR_clear_error()
    return ERR_reason_error_string(code).map { String(cString: $0) } ?? "unknown OpenSSL error"
}
