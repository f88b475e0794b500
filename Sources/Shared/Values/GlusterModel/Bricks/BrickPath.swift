/// The reason that a string is not a valid brick path.
public enum BrickPathError: Error, Equatable, CustomStringConvertible {
    case notAbsolute(String)
    case isRoot
    case dotComponent(String)
    case badCharacter(String)
    case tooLong(bytes: Int, bytesMax: Int)
    case componentTooLong(String, bytesMax: Int)
    case joinedSlash(String)

    public var description: String {
        switch self {
        case .notAbsolute(let path): "brick path \"\(path)\" must be an absolute path"
        case .isRoot: "brick path must not be the root directory /; specify a subdirectory"
        case .dotComponent(let path): "brick path \"\(path)\" must not contain . or .. components"
        case .badCharacter(let path):
            "brick path \"\(path)\" must not contain control characters, spaces, commas, "
                + "quotes, backticks, \\ or #"
        case .tooLong(let bytes, let bytesMax):
            "brick path is too long (\(bytes) bytes, maximum \(bytesMax))"
        case .componentTooLong(let component, let bytesMax):
            "brick path component \"\(component)\" is longer than \(bytesMax) bytes"
        case .joinedSlash(let path):
            "brick path \"\(path)\" has a component that starts with a Unicode combining "
                + "character; use a different directory name"
        }
    }
}

/// The absolute path of the directory that a brick exports, without repeated or trailing slashes.
///
/// A client looks up a brick in the port map by this path alone (`pmap_port_by_brick_req.brick`),
/// so it must be unique on a node.
public struct BrickPath: Hashable, Sendable, CustomStringConvertible {
    /// PATH_MAX minus the paths that GlusterFS appends (`.glusterfs/indices/xattrop/…`).
    public static let bytesMax = 3900
    /// NAME_MAX of Linux.
    public static let componentBytesMax = 255

    public let description: String
    private static let slash = UInt8(ascii: "/")

    public init(validating text: String) throws(BrickPathError) {
        guard text.utf8.first == Self.slash else { throw .notAbsolute(text) }
        // GlusterFS's volfile parser runs text between backticks as a command.
        let forbidden = text.utf8.contains {
            $0 <= 0x20 || $0 == 0x7f || ",`\"'\\#".utf8.contains($0)
        }
        guard !forbidden else { throw .badCharacter(text) }
        // A slash followed by a combining mark would be missed by any search for the character "/".
        guard text.count(where: { $0 == "/" }) == text.utf8.count(where: { $0 == Self.slash })
        else { throw .joinedSlash(text) }
        let components = text.split(separator: "/")
        guard !components.isEmpty else { throw .isRoot }
        for component in components {
            guard component != ".", component != ".." else { throw .dotComponent(text) }
            guard component.utf8.count <= Self.componentBytesMax else {
                throw .componentTooLong(String(component), bytesMax: Self.componentBytesMax)
            }
        }
        let canonical = "/" + components.joined(separator: "/")
        guard canonical.utf8.count <= Self.bytesMax else {
            throw .tooLong(bytes: canonical.utf8.count, bytesMax: Self.bytesMax)
        }
        description = canonical
    }

    /// The form used in volfile and file names: no leading slash, and dashes for the other slashes
    /// (GlusterFS `GLUSTERD_REMOVE_SLASH_FROM_PATH`).
    public var dashed: String {
        String(description.dropFirst().map { $0 == "/" ? "-" : $0 })
    }

    /// Whether `other` is this directory or is inside it.
    public func contains(_ other: BrickPath) -> Bool {
        other == self || other.description.hasPrefix(description + "/")
    }
}

extension BrickPath: Codable {
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        do {
            try self.init(validating: container.decode(String.self))
        } catch let error as BrickPathError {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: error.description)
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}

extension BrickPath: Comparable {
    public static func < (left: Self, right: Self) -> Bool { left.description < right.description }
}
