import NIOCore

/// The header of an HTTP/2 frame (RFC 9113 4.1).
struct FrameHeader {
    enum Kind: UInt8 {
        case data = 0
        case headers = 1
        case reset = 3
        case ping = 6
        case goAway = 7
        case continuation = 9
    }

    static let bytes = 9
    static let streamOffset = 5

    let payloadBytes: Int
    /// Nil for the types that no handler here inspects.
    let kind: Kind?
    let flags: UInt8
    let stream: UInt32

    /// Returns nil if the header is incomplete. `offset` counts from the reader index.
    init?(in buffer: ByteBuffer, offset: Int = 0) {
        guard buffer.readableBytes >= offset + Self.bytes,
            let fields = buffer.getMultipleIntegers(
                at: buffer.readerIndex + offset, as: (UInt32, UInt8, UInt32).self)
        else { return nil }
        payloadBytes = Int(fields.0 >> 8)
        kind = Kind(rawValue: UInt8(truncatingIfNeeded: fields.0))
        flags = fields.1
        // The first bit is reserved.
        stream = fields.2 & 0x7fff_ffff
    }

    var frameBytes: Int { Self.bytes + payloadBytes }
    var endsStream: Bool { (kind == .data || kind == .headers) && flags & 1 != 0 }
    /// True if a CONTINUATION frame must follow.
    var isContinued: Bool { (kind == .headers || kind == .continuation) && flags & 4 == 0 }
}
