import GD2Error
import GlusterModel

/// The checks of a peer request that need neither the store nor the network.
extension PeerChanges {
    /// Path components below `/v1/peers` that have a special meaning.
    private static let reservedNames: Set<String> = ["tokens", "pair", "localhost"]

    static func checkName(_ name: String) throws(GD2Error) {
        let isPlain = name.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "."), UInt8(ascii: "-"),
                UInt8(ascii: "_"):
                true
            default: false
            }
        }
        guard isPlain, (1...253).contains(name.utf8.count), PeerID(name) == nil else {
            throw GD2Error(
                .invalid,
                "invalid node name \"\(name)\": use 1 to 253 letters, digits, dots, hyphens or "
                    + "underscores")
        }
        guard !reservedNames.contains(name) else {
            throw GD2Error(.invalid, "the name \(name) is reserved; choose a different name")
        }
    }

    static func checkAddress(_ address: String) throws(GD2Error) {
        guard PeerAddress.isPlausible(address) else {
            throw GD2Error(
                .invalid, "invalid address \"\(address)\": use HOST, HOST:PORT or [IPv6]:PORT")
        }
    }

    static func zone(_ zone: String) throws(GD2Error) -> String {
        guard !zone.isEmpty, zone.utf8.count <= 255 else {
            throw GD2Error(.invalid, "invalid zone \"\(zone)\": it must be 1 to 255 bytes long")
        }
        return zone
    }
}

/// `HOST`, `HOST:PORT`, an IPv6 address or `[IPv6]:PORT`.
enum PeerAddress {
    /// Returns the address without its port and brackets.
    static func host(of address: String) -> String {
        if address.hasPrefix("["), let end = address.firstIndex(of: "]") {
            return String(address[address.index(after: address.startIndex)..<end])
        }
        let parts = address.split(separator: ":", omittingEmptySubsequences: false)
        return parts.count == 2 ? String(parts[0]) : address
    }

    static func isLoopback(_ host: String) -> Bool {
        host == "localhost" || host.hasPrefix("127.") || host == "::1"
    }

    /// Checks only the syntax. Whether a name exists is up to the resolver.
    static func isPlausible(_ address: String) -> Bool {
        let host = host(of: address)
        guard HostAddress(host) != nil else { return false }
        let isBracketed = address.hasPrefix("[")
        let rest = address.dropFirst(host.count + (isBracketed ? 2 : 0))
        if rest.isEmpty { return true }
        // UInt16 would also accept a sign.
        let digits = rest.utf8.dropFirst()
        return rest.hasPrefix(":") && digits.allSatisfy { (0x30...0x39).contains($0) }
            && UInt16(rest.dropFirst()).map { $0 > 0 } == true
    }
}
