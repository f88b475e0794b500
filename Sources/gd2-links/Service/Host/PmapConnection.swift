import CLinks
import Glibc

/// A blocking connection to gd2-pmap, on which each call times out.
final class PmapConnection {
    private let descriptor: Int32
    private var session: OpaquePointer?

    /// Takes ownership of a connected socket. Returns nil for -1.
    init?(_ descriptor: Int32) {
        guard descriptor >= 0 else { return nil }
        self.descriptor = descriptor
    }

    deinit {
        SSL_free(session)
        ERR_clear_error()
        close(descriptor)
    }

    /// Like GlusterFS, this verifies the server's CA but not its name.
    func startTLS(certificates directory: String) -> Bool {
        guard let context = SSL_CTX_new(TLS_client_method()) else { return false }
        defer { SSL_CTX_free(context) }
        SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nil)
        let stem = directory + "/glusterfs"
        guard SSL_CTX_use_certificate_chain_file(context, "\(stem).pem") == 1,
            SSL_CTX_use_PrivateKey_file(context, "\(stem).key", SSL_FILETYPE_PEM) == 1,
            SSL_CTX_load_verify_locations(context, "\(stem).ca", nil) == 1,
            let created = SSL_new(context)
        else { return false }
        session = created
        return SSL_set_fd(created, descriptor) == 1 && SSL_connect(created) == 1
    }

    func send(_ bytes: [UInt8]) -> Bool {
        if let session { return SSL_write(session, bytes, Int32(bytes.count)) > 0 }
        return Glibc.send(descriptor, bytes, bytes.count, Int32(MSG_NOSIGNAL)) == bytes.count
    }

    /// Returns the number of bytes, which is not positive after a failure.
    func receive(into buffer: inout [UInt8]) -> Int {
        let capacity = buffer.count
        if let session { return Int(SSL_read(session, &buffer, Int32(capacity))) }
        return recv(descriptor, &buffer, capacity, 0)
    }
}
