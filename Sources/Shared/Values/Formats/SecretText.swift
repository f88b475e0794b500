/// The contents of a file with a password, key or token, which may have been saved on Windows.
package struct SecretText: Sendable, CustomStringConvertible {
    /// The cause to report if decoding fails. An error must never quote the contents.
    package static let expectation = "unsupported text encoding; save it as UTF-8"

    /// The text without its byte order mark.
    package let text: String
    package let hasByteOrderMark: Bool

    /// Decodes UTF-8, or UTF-16 with a byte order mark. Returns nil for anything else, because a
    /// wrong guess would yield a different secret.
    package init?(_ bytes: [UInt8]) {
        guard let decoded = Self.decoded(bytes), !decoded.utf8.contains(0) else { return nil }
        let isMarked = decoded.utf8.starts(with: [0xef, 0xbb, 0xbf])
        text = String(decoding: decoded.utf8.dropFirst(isMarked ? 3 : 0), as: UTF8.self)
        hasByteOrderMark = isMarked
    }

    package var description: String { "(secret)" }

    /// The text without a final line ending. Spaces are kept, because passwords can have them.
    package var line: String {
        var bytes = Array(text.utf8)
        if bytes.last == 0x0a { bytes.removeLast() }
        while bytes.last == 0x0d { bytes.removeLast() }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Returns the token in a file. Tokens are printable ASCII, so dropping all other bytes removes
    /// white space and byte order marks in any of the encodings.
    package static func token(in bytes: [UInt8]) -> String {
        String(decoding: bytes.filter { (0x21..<0x7f).contains($0) }, as: UTF8.self)
    }

    /// Whether the bytes read so far end with a line feed. In UTF-16, the byte 0x0a can also be
    /// half of another character.
    package static func endsLine(_ bytes: [UInt8]) -> Bool {
        guard let low = lowByteIndex(bytes) else { return bytes.last == 0x0a }
        return bytes.count.isMultiple(of: 2) && unit(bytes, at: bytes.count - 2, low: low) == 0x0a
    }

    private static func decoded(_ bytes: [UInt8]) -> String? {
        guard let low = lowByteIndex(bytes) else { return String(validating: bytes, as: UTF8.self) }
        guard bytes.count.isMultiple(of: 2) else { return nil }
        let units = stride(from: 0, to: bytes.count, by: 2).map { unit(bytes, at: $0, low: low) }
        return String(validating: units, as: UTF16.self)
    }

    /// Returns 0 for UTF-16LE, 1 for UTF-16BE, and nil without the byte order mark of either.
    private static func lowByteIndex(_ bytes: [UInt8]) -> Int? {
        if bytes.starts(with: [0xff, 0xfe]) { return 0 }
        return bytes.starts(with: [0xfe, 0xff]) ? 1 : nil
    }

    private static func unit(_ bytes: [UInt8], at index: Int, low: Int) -> UInt16 {
        let high: UInt8 = bytes[index + 1 - low]
        return UInt16(high) << 8 | UInt16(bytes[index + low])
    }
}
