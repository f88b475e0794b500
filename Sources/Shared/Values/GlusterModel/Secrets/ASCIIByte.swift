/// Classifies the bytes of UTF-8 text without decoding it.
enum ASCIIByte {
    static func lower(_ byte: UInt8) -> UInt8 { byte >= 0x41 && byte <= 0x5a ? byte + 0x20 : byte }

    static func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }

    static func isLetter(_ byte: UInt8) -> Bool { lower(byte) >= 0x61 && lower(byte) <= 0x7a }

    static func isHex(_ byte: UInt8) -> Bool {
        if isDigit(byte) { return true }
        return lower(byte) >= 0x61 && lower(byte) <= 0x66
    }

    /// The alphabet of base64url, and of volume names.
    static func isName(_ byte: UInt8) -> Bool {
        if isLetter(byte) || isDigit(byte) { return true }
        return byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
    }

    static func isDottedName(_ byte: UInt8) -> Bool { isName(byte) || byte == UInt8(ascii: ".") }

    /// False for the white space or quote that ends a value in a message.
    static func isValue(_ byte: UInt8) -> Bool { byte > 0x20 && byte != UInt8(ascii: "\"") }
}
