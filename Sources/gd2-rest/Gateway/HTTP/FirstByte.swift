import Glibc

/// Detects a connection's protocol from its first byte, which gd2-pmap leaves unread.
enum FirstByte {
    /// A TLS record of the handshake type (RFC 8446, section 5.1).
    static func isTLS(_ descriptor: Int32) -> Bool {
        var byte: UInt8 = 0
        return recv(descriptor, &byte, 1, Int32(MSG_PEEK)) == 1 && byte == 0x16
    }
}
