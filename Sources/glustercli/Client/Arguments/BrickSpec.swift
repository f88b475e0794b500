package import GD2Error
package import GlusterModel

/// A brick as users write it: `HOST:/PATH`, `[ADDRESS]:/PATH` with an IPv6 address, or
/// `PEER-ID:/PATH`.
package struct BrickSpec: Hashable, Sendable {
    package let host: String
    package let path: BrickPath

    /// Throws `invalid` with a message that shows the expected form.
    package init(validating text: String) throws(GD2Error) {
        guard let separator = text.firstRange(of: ":/") else {
            throw GD2Error(
                .invalid,
                "unrecognized argument \"\(text)\"; check the spelling, or write a brick as "
                    + "HOST:/PATH"
            )
        }
        var host = text[..<separator.lowerBound]
        if host.hasPrefix("["), host.hasSuffix("]") {
            host = host.dropFirst().dropLast()
        } else if host.contains(":") {
            throw GD2Error(
                .invalid,
                "brick \"\(text)\" has an IPv6 address without brackets; write [ADDRESS]:/PATH")
        }
        guard !host.isEmpty else {
            throw GD2Error(.invalid, "brick \"\(text)\" has no host; write HOST:/PATH")
        }
        self.host = String(host)
        do {
            path = try BrickPath(validating: String(text[separator.lowerBound...].dropFirst()))
        } catch {
            throw GD2Error(.invalid, error.description)
        }
    }
}
