import Traces

/// The header `traceparent`.
enum TraceTarget {
    static func seeds() -> [[UInt8]] { [Array(TraceContext(below: nil).description.utf8)] }

    static func run(_ bytes: [UInt8]) {
        guard let context = TraceContext(header: bytes.text) else { return }
        check(TraceContext(header: context.description) == context, "its text is read back")
    }
}
