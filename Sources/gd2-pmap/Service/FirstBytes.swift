/// The protocol of a connection to the shared port, detected from its first bytes.
enum FirstBytes: Equatable {
    case sunRPC
    /// Plaintext HTTP. This and `tls` go to gd2-rest.
    case http
    case tls
    /// TLS that may carry either GlusterFS RPC or HTTP, as detected by ``ClientHello``.
    case bareTLS
    case unknown

    /// The number of bytes to read for detection.
    static let needed = 3

    /// Returns nil if more bytes are needed.
    init?(_ bytes: some Collection<UInt8>) {
        guard let first = bytes.first else { return nil }
        // The record mark of a last fragment has its highest bit set, and GlusterFS always sends a
        // single fragment. An earlier fragment starts with its length, so its first byte is small.
        if first & 0x80 != 0 || first < 0x10 {
            self = .sunRPC
            return
        }
        guard bytes.count >= 2 else { return nil }
        let second = bytes[bytes.index(after: bytes.startIndex)]
        let letters = UInt8(ascii: "A")...UInt8(ascii: "Z")
        switch (first, second) {
        case (0x16, 0x03): self = .tls
        case (letters, letters): self = .http
        default: self = .unknown
        }
    }
}
