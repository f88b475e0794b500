import Formats
import GlusterModel

/// The values that an option accepts (GlusterFS options.h, `volume_option_type_t`), and their
/// canonical form.
public struct OptionKind: Hashable, Sendable {
    public enum Value: String, Sendable, Codable {
        case any, str, int, sizet, percent, bool, xlator, path, time, double
        case percentOrSize = "percent_or_sizet"
        case address = "internet_address"
        case addressList = "internet_address_list"
        case priorityList = "priority_list"
        case sizeList = "size_list"
        case clientAuthAddress = "client_auth_addr"
    }

    public var value: Value
    /// Inclusive bounds, in bytes for a size and in seconds for a time.
    public var minimum: Double?
    public var maximum: Double?
    public var allowed: [String]
    /// Describes the option's special format, if it has one (`OptionSpecials.isForm`).
    var form: String?

    public init(
        name: String, minimum: Double?, maximum: Double?, range: String, allowed: [String]
    ) {
        value = Value(rawValue: name) ?? .any
        // GlusterFS's table encodes "no range" as minimum = maximum = 0 with both checked.
        let both = range == "both"
        let none = both && minimum == maximum
        self.minimum = !none && (both || range == "min") ? minimum : nil
        self.maximum = !none && (both || range == "max") ? maximum : nil
        self.allowed = allowed
    }

    init(name: String, minimum: Double?, maximum: Double?, range: String, values: [String]) {
        self.init(name: name, minimum: minimum, maximum: maximum, range: range, allowed: values)
    }

    /// The text to store for `text`; nil when it is not accepted.
    public func canonical(_ text: String) -> String? {
        let text = Self.trimmed(text)
        guard !text.isEmpty, text.utf8.allSatisfy(Self.isSafe), !Self.keywords.contains(text)
        else { return nil }
        if value != .bool, !allowed.isEmpty {
            let found = allowed.first { $0 == text }
            return found ?? (allowed.contains { Self.matches($0, text) } ? text : nil)
        }
        switch value {
        case .bool: return Self.bool(text).map { $0 ? "on" : "off" }
        case .int: return Self.integer(text).flatMap { inRange(Double($0)) ? text : nil }
        case .double: return Double(text).flatMap { $0.isFinite && inRange($0) ? text : nil }
        case .sizet: return Self.size(text).flatMap { inRange($0) ? text : nil }
        case .percent: return Self.percent(text).flatMap { inRange($0) ? text : nil }
        case .percentOrSize:
            return Self.percentOrSize(text).flatMap { inRange($0) ? text : nil }
        case .priorityList: return Self.isPriorityList(text) ? text : nil
        case .addressList, .clientAuthAddress: return Self.isAddressList(text) ? text : nil
        case .time: return Self.seconds(text).flatMap { inRange($0) ? text : nil }
        case .path:
            let bytes = text.utf8
            return bytes.starts(with: "/".utf8) && !bytes.contains("../".utf8) ? text : nil
        case .any, .str, .xlator, .address, .sizeList: return text
        }
    }

    /// Rewrites a size or duration whose unit GlusterFS cannot parse: `64MiB` becomes `64MB`, and
    /// `2minutes` becomes `120`. Returns nil for any other text.
    func inGlusterUnits(_ text: String) -> String? {
        guard text.utf8.allSatisfy(Self.isSafe) else { return nil }
        if value == .time {
            guard Self.seconds(text) == nil, let span = try? TimeSpan(text), span.hasUnit,
                !text.hasPrefix("-")
            else { return nil }
            return "\(span.seconds)"
        }
        guard value == .sizet || value == .percentOrSize, Self.size(text) == nil,
            ByteSize.bytes(text) != nil, let unit = text.firstIndex(where: \.isLetter)
        else { return nil }
        return text[...unit].uppercased() + "B"
    }

    /// Volfile keywords (graph.l). Using one as a value is a syntax error.
    private static let keywords: Set<String> = [
        "volume", "type", "option", "subvolumes", "subvolumeS", "end-volume",
    ]

    /// Whether a byte is safe in a volfile value. GlusterFS's parser ends a value at a space, and
    /// runs text between backticks as a command, as root.
    static func isSafe(_ byte: UInt8) -> Bool {
        byte > 0x20 && byte != 0x7f && !"`\"'\\#".utf8.contains(byte)
    }

    /// Describes the accepted values, for error messages.
    public var expectation: String {
        if let form { return form }
        if value != .bool, !allowed.isEmpty { return "one of " + allowed.joined(separator: ", ") }
        func limit(_ number: Double) -> String {
            if value == .time { return Self.text(number) + "s" }
            guard value == .sizet, number > 0 else { return Self.text(number) }
            let units: [(String, Double)] = [
                ("TB", 1_099_511_627_776), ("GB", 1_073_741_824), ("MB", 1_048_576), ("KB", 1024),
            ]
            for (unit, bytes) in units where number.truncatingRemainder(dividingBy: bytes) == 0 {
                return Self.text(number / bytes) + unit
            }
            return Self.text(number) + " bytes"
        }
        let bounds: String
        switch (minimum, maximum) {
        case (let low?, let high?): bounds = " from \(limit(low)) to \(limit(high))"
        case (let low?, nil): bounds = " of at least \(limit(low))"
        case (nil, let high?): bounds = " of at most \(limit(high))"
        case (nil, nil): bounds = ""
        }
        switch value {
        case .bool: return "on or off"
        case .int: return "a whole number" + bounds
        case .double: return "a number" + bounds
        case .sizet: return "a size" + bounds + (inRange(67_108_864) ? ", such as 64MB" : "")
        case .percent: return "a percentage from 0% to 100%"
        case .percentOrSize: return "a percentage or a size such as 10% or 64MB"
        case .time: return "a duration" + bounds + " (in a format such as 30s, 5min or 2hr)"
        case .path: return "an absolute path without .."
        case .address: return "a host name or address"
        case .addressList, .clientAuthAddress:
            return "a comma-separated list of addresses (no spaces)"
        case .priorityList: return "a list such as *.log:1,*.db:5"
        case .sizeList: return "a list of sizes"
        case .any, .str, .xlator: return "a string without spaces, quotes, backticks, \\ or #"
        }
    }

    private func inRange(_ number: Double) -> Bool {
        number >= (minimum ?? -.infinity) && number <= (maximum ?? .infinity)
    }
}
