/// A range of addresses, such as `10.0.1.0/24`.
public struct Subnet: Hashable, Sendable, CustomStringConvertible {
    public struct Fault: Error, CustomStringConvertible {
        public let description: String
    }

    /// The first address in the subnet.
    public let address: IPAddress
    /// The prefix length in bits.
    public let length: Int

    /// Parses `ADDRESS/BITS`, `ADDRESS/MASK` (IPv4 only) or a single address. Host bits are
    /// ignored.
    public init(_ text: String) throws(Fault) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
            .map { $0.filter { !$0.isWhitespace } }
        guard parts.count <= 2, let address = IPAddress(parts[0]) else {
            throw Fault(
                description:
                    "invalid subnet \"\(text)\": expected CIDR notation, such as 10.0.1.0/24 or "
                    + "fd00:1::/64"
            )
        }
        let bits = address.bytes.count * 8
        var length = bits
        if parts.count == 2 {
            guard let found = Self.length(parts[1], of: address), found <= bits else {
                throw Fault(
                    description:
                        "invalid subnet \"\(text)\": the prefix length must be a number from 0 to "
                        + "\(bits)"
                )
            }
            length = found
        }
        self.length = length
        self.address = Self.first(of: address, length)
    }

    private static func length(_ text: String, of address: IPAddress) -> Int? {
        if !text.isEmpty, text.utf8.allSatisfy((UInt8(ascii: "0")...UInt8(ascii: "9")).contains) {
            return Int(text)
        }
        guard address.isIPv4, let mask = IPAddress(text), mask.isIPv4 else { return nil }
        let bits = mask.bytes.reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
        let length = (~bits).leadingZeroBitCount
        return bits.nonzeroBitCount == length ? length : nil
    }

    private static func first(of address: IPAddress, _ length: Int) -> IPAddress {
        let bytes = address.bytes.enumerated().map { place, byte in
            let kept = min(8, max(0, length - place * 8))
            return kept == 0 ? 0 : byte & (UInt8.max << UInt8(8 - kept))
        }
        return IPAddress(bytes: bytes) ?? address
    }

    public func contains(_ other: IPAddress) -> Bool {
        other.isIPv4 == address.isIPv4 && Self.first(of: other, length) == address
    }

    public var description: String { "\(address)/\(length)" }
}

extension Subnet: Codable {
    public init(from decoder: any Decoder) throws {
        try self.init(decoder.singleValueContainer().decode(String.self))
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}
