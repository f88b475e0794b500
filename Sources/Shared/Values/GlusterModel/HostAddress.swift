/// An IP address or a host name, without a port, brackets, prefix length or zone. It is safe to use
/// in a URL, a volfile and a certificate.
public struct HostAddress: Hashable, Sendable, CustomStringConvertible {
    public enum Kind: Sendable {
        case ipv4, ipv6, name
    }

    /// The accepted forms, for error messages.
    public static let expected =
        "expected an IP address or a host name, without a port or prefix length"

    public let description: String
    public let kind: Kind

    /// Parses a stored or received value, which must match exactly.
    public init?(_ text: String) {
        let bytes = Array(text.utf8)[...]
        guard (1...253).contains(bytes.count) else { return nil }
        if bytes.contains(Self.colon) {
            guard Self.isIPv6(bytes) else { return nil }
            kind = .ipv6
        } else if bytes.allSatisfy({ Self.isDigit($0) || $0 == Self.dot }) {
            guard Self.isIPv4(bytes) else { return nil }
            kind = .ipv4
        } else {
            guard Self.isName(bytes) else { return nil }
            kind = .name
        }
        description = text
    }

    /// Parses a setting. Removes surrounding white space, brackets and a trailing dot. Letter case
    /// is kept, because the address is part of brick names.
    public init?(typed text: String) {
        var host = Substring(text.withoutSurroundingSpace)
        if host.hasPrefix("["), host.hasSuffix("]") { host = host.dropFirst().dropLast() }
        if host.hasSuffix("."), !host.hasSuffix("..") { host = host.dropLast() }
        self.init(String(host))
    }

    private static let colon = UInt8(ascii: ":")
    private static let dot = UInt8(ascii: ".")

    private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

    /// Like inet_pton(3), this rejects leading zeros, which other parsers read as octal.
    private static func isIPv4(_ bytes: ArraySlice<UInt8>) -> Bool {
        let parts = bytes.split(separator: dot, omittingEmptySubsequences: false)
        return parts.count == 4
            && parts.allSatisfy { part in
                let text = String(decoding: part, as: UTF8.self)
                return UInt8(text).map { String($0) } == text
            }
    }

    /// The forms of RFC 4291, section 2.2.
    private static func isIPv6(_ bytes: ArraySlice<UInt8>) -> Bool {
        var groups = bytes.split(separator: colon, omittingEmptySubsequences: false)
        // "::" yields two empty groups at the start or end, and one in the middle.
        if bytes.starts(with: [colon, colon]) {
            groups.removeFirst()
        } else if bytes.first == colon {
            return false
        }
        if bytes.reversed().starts(with: [colon, colon]) {
            groups.removeLast()
        } else if bytes.last == colon {
            return false
        }
        var count = 0
        if let last = groups.last, isIPv4(last) {
            groups.removeLast()
            count = 2
        }
        let gaps = groups.count { $0.isEmpty }
        count += groups.count - gaps
        let isHex = { (byte: UInt8) in isDigit(byte) || (0x61...0x66).contains(byte | 0x20) }
        return groups.allSatisfy { $0.count <= 4 && $0.allSatisfy(isHex) }
            && (gaps == 0 && count == 8 || gaps == 1 && count < 8)
    }

    /// Looser than RFC 1123: resolvers accept underscores, and container names often have them.
    private static func isName(_ bytes: ArraySlice<UInt8>) -> Bool {
        let hyphen = UInt8(ascii: "-")
        let isAllowed = { (byte: UInt8) -> Bool in
            if isDigit(byte) || (0x61...0x7a).contains(byte | 0x20) { return true }
            return byte == hyphen || byte == UInt8(ascii: "_")
        }
        let labels = (bytes.last == dot ? bytes.dropLast() : bytes)
            .split(separator: dot, omittingEmptySubsequences: false)
        return bytes.first != hyphen
            && labels.allSatisfy { !$0.isEmpty && $0.allSatisfy(isAllowed) }
    }
}

extension PeerPort {
    public static let validPorts = 1...65_535

    /// Parses `HOST:PORT`. Brackets around an IPv6 address are optional, because client addresses
    /// are stored without them.
    public init?(_ text: String) {
        guard let colon = text.lastIndex(of: ":") else { return nil }
        let digits = text[text.index(after: colon)...]
        var host = text[..<colon]
        if host.hasPrefix("["), host.hasSuffix("]") { host = host.dropFirst().dropLast() }
        // Int would also accept a sign.
        guard digits.first?.isNumber == true, let port = Int(digits),
            Self.validPorts.contains(port), HostAddress(String(host)) != nil
        else { return nil }
        self.init(host: String(host), port: port)
    }

    /// Parses the URL of an etcd member, `https://HOST:PORT`. Every URL accepted here is also
    /// valid for etcd (pkg/types/urls.go, `NewURLs`).
    public init?(memberURL url: String) {
        let scheme = "https://"
        guard let place = PeerPort(String(url.dropFirst(scheme.count))),
            url == scheme + place.description
        else { return nil }
        self = place
    }
}

extension String {
    public var withoutSurroundingSpace: String {
        guard let first = firstIndex(where: { !$0.isWhitespace }),
            let last = lastIndex(where: { !$0.isWhitespace })
        else { return "" }
        return String(self[first...last])
    }
}
