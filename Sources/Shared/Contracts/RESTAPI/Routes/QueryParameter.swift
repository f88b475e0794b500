/// A query parameter of a route.
public struct QueryParameter: Hashable, Sendable {
    public enum Kind: String, Sendable { case text, flag, number }

    public var name: String
    public var kind: Kind
    /// The description in the OpenAPI document.
    public var summary: String

    public static func text(_ name: String, _ summary: String = "") -> Self {
        .init(name: name, kind: .text, summary: summary)
    }

    /// A flag is also true if it is given without a value.
    public static func flag(_ name: String, _ summary: String = "") -> Self {
        .init(name: name, kind: .flag, summary: summary)
    }

    public static func number(_ name: String, _ summary: String = "") -> Self {
        .init(name: name, kind: .number, summary: summary)
    }
}

/// Parameters that several lists share.
extension QueryParameter {
    static let pageLimit = number(
        "limit", "Maximum number of items to return. If omitted or 0, all items are returned.")
    static let pageStart = text("continue", "Cursor from the previous page's `Link` header.")
    static let metadataKey = text("key", "List only items whose metadata has this key.")
    static let metadataValue = text(
        "value",
        "List only items that have this metadata value (under `key`, if specified).")
}
