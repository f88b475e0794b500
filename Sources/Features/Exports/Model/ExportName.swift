package import GD2Error
package import Networks

/// The name of a gateway, export or SMB user. No file that gd2 generates needs to quote it.
package struct ExportName: Hashable, Sendable, Comparable, CustomStringConvertible, Codable {
    package enum Kind: String, Sendable {
        case gateway, export
        case user = "SMB user"
    }

    private static let reserved: [Kind: Set<String>] = [
        // smb.conf(5), "Special sections".
        .export: ["global", "globals", "homes", "printers"],
        .user: ["root", "nobody", SMBUser.guestName],
    ]

    package let description: String

    /// Names of gateways and users are converted to lower case.
    package init(_ text: String, of kind: Kind) throws(GD2Error) {
        let (limit, marks) = (kind == .export ? 64 : 32, kind == .gateway ? "-_" : "-_.")
        guard Self.isPlain(text, marks: marks), text.utf8.count <= limit,
            kind != .user || text.first?.isLetter == true
        else {
            throw GD2Error(
                .invalid,
                "invalid \(kind.rawValue) name \(String(text.prefix(80)).debugDescription): "
                    + "expected up to \(limit) ASCII letters, digits or any of "
                    + "\"\(marks)\", starting with a letter\(kind == .user ? "" : " or digit")")
        }
        guard Self.reserved[kind]?.contains(text.lowercased()) != true else {
            throw GD2Error(
                .invalid,
                "\(kind.rawValue) name \"\(text)\" is reserved; choose another")
        }
        description = kind == .export ? text : text.lowercased()
    }

    package init(from decoder: any Decoder) throws {
        description = try decoder.singleValueContainer().decode(String.self)
        guard Self.isPlain(description, marks: "-_.") else {
            throw GD2Error(.invalid, "invalid name \(description.debugDescription)")
        }
    }

    package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }

    /// SMB ignores case, so names that differ only in case are the same.
    package var key: String { description.lowercased() }

    package static func < (left: Self, right: Self) -> Bool { left.key < right.key }

    static func isPlain(_ text: String, marks: String) -> Bool {
        !text.isEmpty
            && text.utf8.enumerated().allSatisfy { index, byte in
                (0x30...0x39).contains(byte) || (0x61...0x7a).contains(byte | 0x20)
                    || (index > 0 && marks.utf8.contains(byte))
            }
    }
}

/// A host's address together with its subnet, such as `192.168.7.50/24`.
package struct FloatingAddress: Hashable, Sendable, CustomStringConvertible, Codable {
    package let host: IPAddress
    package let subnet: Subnet

    package init(_ text: String) throws(GD2Error) {
        let refusal = "invalid address \(String(text.prefix(80)).debugDescription)"
        let parts = text.filter { !$0.isWhitespace }.split(separator: "/")
        guard parts.count == 2, let host = IPAddress(String(parts[0])),
            let subnet = try? Subnet(text)
        else {
            throw GD2Error(
                .invalid,
                "\(refusal): expected an IP address with its prefix length, such as "
                    + "192.168.7.50/24")
        }
        let value = host.bytes.reduce(UInt64(0)) { $0 &<< 8 | UInt64($1) }
        let isBroadcast = host.isIPv4 && (~value).trailingZeroBitCount >= 32 - subnet.length
        let isSpecial = host.bytes[0] >= (host.isIPv4 ? 224 : 0xfe) || host.isLoopback
        guard subnet.length > 0, host != subnet.address, !isBroadcast, !isSpecial else {
            throw GD2Error(
                .invalid,
                "\(refusal): expected a unicast host address with its prefix length, such as "
                    + "192.168.7.50/24")
        }
        (self.host, self.subnet) = (host, subnet)
    }

    package init(from decoder: any Decoder) throws {
        try self.init(decoder.singleValueContainer().decode(String.self))
    }

    package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }

    package var description: String { "\(host)/\(subnet.length)" }
}
