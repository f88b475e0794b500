package import GD2Error
import GlusterModel

/// `[USER@]HOST::VOLUME`
package struct RemoteAddress: Hashable, Sendable {
    package var user: String
    package var host: String
    package var volume: String

    package init(_ text: String) throws(GD2Error) {
        guard let middle = text.firstRange(of: "::") else {
            throw GD2Error(.invalid, "invalid secondary volume \"\(text)\": expected HOST::VOLUME")
        }
        let place = text[..<middle.lowerBound].split(
            separator: "@", omittingEmptySubsequences: false)
        try self.init(
            user: place.count == 2 ? String(place[0]) : "root",
            host: String(place.last ?? ""), volume: String(text[middle.upperBound...]))
    }

    /// Validates all three parts, because they become arguments to ssh and gsyncd.
    package init(user: String, host: String, volume: String) throws(GD2Error) {
        let host = host.filter { !$0.isWhitespace }.lowercased()
        guard Self.isName(host), !host.isEmpty else {
            throw GD2Error(.invalid, "\"\(host)\" is not a host name or IPv4 address")
        }
        guard Self.isName(user), !user.isEmpty else {
            throw GD2Error(.invalid, "invalid user name \"\(user)\"")
        }
        do { self.volume = try "\(VolumeName(validating: volume))" } catch {
            throw GD2Error(.invalid, "invalid secondary volume name \"\(volume)\": \(error)")
        }
        (self.user, self.host) = (user, host)
    }

    private static func isName(_ text: String) -> Bool {
        !text.hasPrefix("-")
            && text.utf8.allSatisfy {
                UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 | 0x20
                    || UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 || "-._".utf8.contains($0)
            }
    }
}
