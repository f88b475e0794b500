/// A span's position in its trace, as carried by the `traceparent` header
/// (https://www.w3.org/TR/trace-context/, section 3.2).
public struct TraceContext: Hashable, Sendable, CustomStringConvertible {
    public static let header = "traceparent"

    /// 32 and 16 hexadecimal digits.
    public let trace: String
    public let span: String
    /// Whether the caller records its part.
    public let isSampled: Bool

    /// Creates the context of a new span. Without a parent, it starts a new trace.
    public init(below parent: TraceContext?) {
        trace = parent?.trace ?? Self.random() + Self.random()
        span = Self.random()
        isSampled = parent?.isSampled ?? true
    }

    /// Later versions may have more fields.
    public init?(header: String) {
        let fields = header.utf8.split(
            separator: UInt8(ascii: "-"), maxSplits: 4, omittingEmptySubsequences: false)
        guard fields.prefix(4).map(\.count) == [2, 32, 16, 2],
            fields.prefix(4).joined().allSatisfy({ "0123456789abcdef".utf8.contains($0) })
        else { return nil }
        let texts = fields.map { String(decoding: $0, as: UTF8.self) }
        guard texts[0] != "ff", texts[0] != "00" || texts.count == 4,
            texts[1...2].allSatisfy({ $0.contains { $0 != "0" } }),
            let flags = UInt8(texts[3], radix: 16)
        else { return nil }
        (trace, span, isSampled) = (texts[1], texts[2], flags & 1 == 1)
    }

    public var description: String { "00-\(trace)-\(span)-\(isSampled ? "01" : "00")" }

    /// Whether the trace is in a sample of `fraction` (0 to 1) of all traces. The result is the
    /// same on every node.
    public func isAmong(_ fraction: Double) -> Bool {
        isSampled && Double(UInt32(trace.suffix(8), radix: 16) ?? 0) < fraction * 0x1p32
    }

    private static func random() -> String {
        let digits = String(UInt64.random(in: 1...UInt64.max), radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
