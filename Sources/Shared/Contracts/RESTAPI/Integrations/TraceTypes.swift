/// The tracing settings. In an update, absent fields keep their values.
///
/// The fields have GlusterD2's names, but any OTLP collector works.
public struct TraceSettings: Hashable, Sendable, Codable {
    /// URL of a collector that accepts OTLP over HTTP, such as `http://HOST:4318`.
    public var endpoint: String?
    /// Requests only: 0 traces nothing, 1 everything, and 2 (default) `jaeger-sample-fraction`.
    public var sampler: Int?
    /// Fraction of traces to keep, from 0 to 1. Defaults to 1 when tracing is enabled.
    public var fraction: Double?
    /// Responses only: `enabled` or `disabled`.
    public var status: String?

    public init(endpoint: String?, fraction: Double?) {
        self.endpoint = endpoint
        self.fraction = fraction
        sampler = fraction.map { $0 == 1 ? 1 : 2 }
    }

    enum CodingKeys: String, CodingKey {
        case endpoint = "jaeger-endpoint"
        case sampler = "jaeger-sampler"
        case fraction = "jaeger-sample-fraction"
        case status = "tracing-status"
    }
}

/// The trace span of a glustercli command that has just ended.
public struct CommandSpanReq: Hashable, Sendable, Codable {
    public static let path = "/v1/tracemgmt/spans"

    public var name: String
    /// The span's context, in the format of the `traceparent` header.
    public var span: String
    public var parent: String?
    /// Duration of the command. Timestamps are not sent, because the caller's clock may differ.
    public var microseconds: UInt32

    public init(name: String, span: String, parent: String?, microseconds: UInt32) {
        self.name = name
        self.span = span
        self.parent = parent
        self.microseconds = microseconds
    }
}

/// Set in the response to a traced request: the ID of the trace.
public let traceHeader = "Gd2-Trace-Id"
