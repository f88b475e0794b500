import COpenSSL
import Formats
import NIOCore

/// The server's end of one TLS connection, without its socket.
final class TLSSession {
    enum Fault: Error, Equatable, CustomStringConvertible {
        /// The client's certificate is missing, revoked or not trusted.
        case certificate(String)
        case broken(String)

        var description: String {
            switch self {
            case .certificate(let reason): "client certificate rejected: \(reason)"
            case .broken(let reason): reason
            }
        }
    }

    private static let readBytes = 16 << 10
    private let ssl: OpaquePointer
    private let input: OpaquePointer
    private let output: OpaquePointer
    /// Whether the peer has sent close_notify.
    private(set) var isEnded = false

    /// Takes ownership of `ssl`.
    init?(_ ssl: OpaquePointer) {
        guard let input = BIO_new(BIO_s_mem()), let output = BIO_new(BIO_s_mem()) else {
            SSL_free(ssl)
            return nil
        }
        SSL_set_bio(ssl, input, output)
        SSL_set_accept_state(ssl)
        (self.ssl, self.input, self.output) = (ssl, input, output)
    }

    deinit { SSL_free(ssl) }

    /// The serial number of the client's certificate in hexadecimal, or nil if it sent none. An
    /// invalid certificate aborts the handshake.
    var serial: String? {
        guard let certificate = SSL_get0_peer_certificate(ssl) else { return nil }
        let number = X509_get0_serialNumber(certificate)
        let bytes = UnsafeBufferPointer(
            start: ASN1_STRING_get0_data(number), count: Int(ASN1_STRING_length(number)))
        return Array(bytes).hexadecimal
    }

    /// Decrypts bytes from the network and returns the plaintext.
    func receive(_ buffer: ByteBuffer) throws(Fault) -> ByteBuffer {
        buffer.withUnsafeReadableBytes { bytes in
            _ = BIO_write(input, bytes.baseAddress, Int32(bytes.count))
        }
        var plain = ByteBuffer()
        while true {
            ERR_clear_error()
            let count = plain.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.readBytes) {
                max(0, Int(SSL_read(ssl, $0.baseAddress, Int32(Self.readBytes))))
            }
            if count > 0 { continue }
            switch SSL_get_error(ssl, 0) {
            case SSL_ERROR_ZERO_RETURN:
                isEnded = true
                return plain
            default:
                guard ERR_peek_error() == 0 else { throw fault() }
                return plain
            }
        }
    }

    private func fault() -> Fault {
        let result = SSL_get_verify_result(ssl)
        guard result == X509_V_OK else {
            let reason = X509_verify_cert_error_string(result)
            return .certificate(reason.map { String(cString: $0) } ?? "error \(result)")
        }
        return .broken(openSSLReason())
    }

    /// Encrypts `buffer`. ``takeOutput()`` returns the result.
    func send(_ buffer: ByteBuffer) throws(Fault) {
        guard buffer.readableBytes > 0 else { return }
        ERR_clear_error()
        let count = buffer.withUnsafeReadableBytes { bytes in
            SSL_write(ssl, bytes.baseAddress, Int32(bytes.count))
        }
        guard count == buffer.readableBytes else { throw .broken(openSSLReason()) }
    }

    /// Queues close_notify.
    func end() {
        _ = SSL_shutdown(ssl)
        ERR_clear_error()
    }

    /// Returns the bytes to send over the network.
    func takeOutput() -> ByteBuffer {
        var result = ByteBuffer()
        while BIO_ctrl_pending(output) > 0 {
            result.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.readBytes) {
                max(0, Int(BIO_read(output, $0.baseAddress, Int32($0.count))))
            }
        }
        return result
    }
}
