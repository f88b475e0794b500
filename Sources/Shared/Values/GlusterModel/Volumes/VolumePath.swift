/// The path of a file or directory, relative to the root of its volume.
public struct VolumePath: Hashable, Sendable, Codable, CustomStringConvertible {
    public static let form =
        "must start with / (the volume's root) and must not contain . or .. components"

    public let description: String

    public init?(_ text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "/")).map {
            String(decoding: $0, as: UTF8.self)
        }
        guard text.utf8.first == UInt8(ascii: "/"), text.utf8.count < 4_096, !text.utf8.contains(0),
            !parts.contains("."), !parts.contains("..")
        else { return nil }
        description = "/" + parts.joined(separator: "/")
    }
}
