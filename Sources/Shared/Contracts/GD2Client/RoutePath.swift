public import GD2Error
import GlusterModel

/// Builds the path of one object. Invalid names are rejected here, because a `/` or `?` in a name
/// would select a different route.
public enum RoutePath {
    public static func volume(_ name: String) throws(GD2Error) -> String {
        if VolumeID(name) == nil {
            do { _ = try VolumeName(validating: name) } catch {
                throw GD2Error(.invalid, error.description)
            }
        }
        return "/v1/volumes/\(name)"
    }

    public static func peer(_ name: String) throws(GD2Error) -> String {
        let isPlain = name.utf8.allSatisfy { byte in
            byte.isDigitOrLetter || ".-_:".utf8.contains(byte)
        }
        guard isPlain, !name.isEmpty, !["tokens", "pair", ".", ".."].contains(name) else {
            throw GD2Error(
                .invalid,
                "invalid node name, address or ID \"\(name)\"; see glustercli peer list")
        }
        return "/v1/peers/\(name)"
    }

    public static func network(_ name: String) throws(GD2Error) -> String {
        let isPlain = name.utf8.allSatisfy { $0.isDigitOrLetter || "-_".utf8.contains($0) }
        guard isPlain, !name.isEmpty else {
            throw GD2Error(
                .invalid, "invalid network name \"\(name)\"; see glustercli network list")
        }
        return "/v1/networks/\(name)"
    }

    public static func job(_ id: String) throws(GD2Error) -> String {
        guard JobID(id) != nil else {
            throw GD2Error(.invalid, "invalid job ID \"\(id)\"; see glustercli job list")
        }
        return "/v1/jobs/\(id)"
    }

    /// Replaces the parameters in a route's path with `values`, in order.
    static func filling(_ template: String, _ values: [String]) throws(GD2Error) -> String {
        var values = values[...]
        var path = ""
        for part in template.split(separator: "/") {
            guard part.hasPrefix("{") || part == "**" else {
                path += "/\(part)"
                continue
            }
            let value = values.removeFirst()
            // Older versions of gd2-rest do not decode these four parameters. They do decode
            // parameters with the same names in other positions, which occur only in feature
            // routes.
            switch "\(path)/\(part)" {
            case "/v1/volumes/{volume}": _ = try volume(value)
            case "/v1/peers/{peer}": _ = try peer(value)
            case "/v1/networks/{network}": _ = try network(value)
            case "/v1/jobs/{job}": _ = try job(value)
            default:
                let segments = part == "**" ? value.split(separator: "/") : [value[...]]
                guard !segments.isEmpty, Set(segments).isDisjoint(with: ["", ".", ".."]) else {
                    throw GD2Error(.invalid, "\"\(value)\" is not a valid name or path")
                }
                for segment in segments { path += "/" + escaped(String(segment)) }
                continue
            }
            path += "/" + value
        }
        return path
    }

    /// Appends the parameters that have a value to `path`.
    public static func query(_ path: String, _ parameters: KeyValuePairs<String, String?>) -> String
    {
        let pairs = parameters.compactMap { name, value in value.map { "\(name)=\(escaped($0))" } }
        return pairs.isEmpty ? path : path + "?" + pairs.joined(separator: "&")
    }

    /// Percent-encodes `text` for use as a query value (RFC 3986, 2.1).
    public static func escaped(_ text: String) -> String {
        text.utf8.map { byte in
            if byte.isDigitOrLetter || "-_.".utf8.contains(byte) {
                return String(UnicodeScalar(byte))
            }
            return "%" + (byte < 16 ? "0" : "") + String(byte, radix: 16, uppercase: true)
        }.joined()
    }
}

extension UInt8 {
    /// Whether this byte is an ASCII digit or letter.
    public var isDigitOrLetter: Bool {
        switch self {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"):
            true
        default: false
        }
    }
}
