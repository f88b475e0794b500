/// The value of `alive/<peer>`. The key is on a lease, so the value cannot outlive its writer.
public struct StoredCheckIn: Hashable, Sendable, Codable {
    public var schema = 1
    /// True while this node serves the store to a large cluster and cannot keep up.
    public var overloaded: Bool?

    public init(isOverloaded: Bool) { overloaded = isOverloaded ? true : nil }

    /// Searches the text, because decoding the values of a thousand nodes would be slow.
    public static func isOverloaded(_ value: [UInt8]) -> Bool {
        value.firstRange(of: #""overloaded":true"#.utf8) != nil
    }
}
