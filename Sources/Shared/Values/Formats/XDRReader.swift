/// An error in decoding XDR data (RFC 4506).
public enum XDRError: Error, Equatable, CustomStringConvertible {
    case short(needed: Int, left: Int)
    case tooLong(length: UInt32, limit: Int)
    case notUTF8
    case leftOver(Int)

    public var description: String {
        switch self {
        case .short(let needed, let left): "truncated data (need \(needed) bytes, have \(left))"
        case .tooLong(let length, let limit): "length \(length) exceeds the limit of \(limit)"
        case .notUTF8: "string is not valid UTF-8"
        case .leftOver(let count): "\(count.counted("unexpected trailing byte"))"
        }
    }
}

/// Reads XDR, big-endian, in units of four bytes.
public struct XDRReader: Sendable {
    private let bytes: ArraySlice<UInt8>
    private var at: Int

    public init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        at = bytes.startIndex
    }

    public init(_ bytes: [UInt8]) { self.init(bytes[...]) }

    public var left: Int { bytes.endIndex - at }

    public mutating func uint32() throws(XDRError) -> UInt32 {
        let start = try take(4)
        return UInt32(bytes[start]) << 24 | UInt32(bytes[start + 1]) << 16
            | UInt32(bytes[start + 2]) << 8 | UInt32(bytes[start + 3])
    }

    public mutating func int32() throws(XDRError) -> Int32 { Int32(bitPattern: try uint32()) }

    public mutating func uint64() throws(XDRError) -> UInt64 {
        UInt64(try uint32()) << 32 | UInt64(try uint32())
    }

    /// `opaque<limit>`.
    public mutating func opaque(limit: Int) throws(XDRError) -> ArraySlice<UInt8> {
        let length = try uint32()
        guard length <= limit else { throw .tooLong(length: length, limit: limit) }
        let start = try take(Int(length))
        _ = try take(Self.padding(Int(length)))
        return bytes[start..<start + Int(length)]
    }

    /// Skips an `opaque<limit>`.
    public mutating func skipOpaque(limit: Int) throws(XDRError) {
        let length = try uint32()
        guard length <= limit else { throw .tooLong(length: length, limit: limit) }
        _ = try take(Int(length) + Self.padding(Int(length)))
    }

    /// `string<limit>`.
    public mutating func string(limit: Int) throws(XDRError) -> String {
        guard let text = String(validating: try opaque(limit: limit), as: UTF8.self) else {
            throw .notUTF8
        }
        return text
    }

    /// Consumes and returns the remaining bytes without decoding them.
    public mutating func rest() -> ArraySlice<UInt8> {
        defer { at = bytes.endIndex }
        return bytes[at...]
    }

    /// Throws if any bytes remain. Use it only for gd2's own messages, because newer GlusterFS
    /// versions append fields.
    public func finish() throws(XDRError) {
        guard left == 0 else { throw .leftOver(left) }
    }

    static func padding(_ length: Int) -> Int { (4 - length % 4) % 4 }

    /// Consumes `count` bytes and returns the index of the first.
    private mutating func take(_ count: Int) throws(XDRError) -> Int {
        guard left >= count else { throw .short(needed: count, left: left) }
        defer { at += count }
        return at
    }
}
