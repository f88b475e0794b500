/// Settings of tracing. The fields have GD2's names, but any collector for OTLP will do.
public struct TraceSettings: Hashable, Sendable, Codable {
    public var endpoint: String?
    /// 0: never, 1: always, 2: by `fraction`.
    public var sampler: Int?
    public var fraction: Double?
    /// In answers: `enabled` or `disabled`.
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

/// A command of glustercli that has just ended, for its trace.
public struct CommandSpanReq: Hashable, Sendable, Codable {
    public static let path = "/v1/tracemgmt/spans"

    public var name: String
    /// As in the header `traceparent`.
    public var span: String
    public var parent: String?
    /// How long it took. The caller's clock may differ from ours.
    public var microseconds: UInt32

    public init(name: String, span: String, parent: String?, microseconds: UInt32) {
        self.name = name
        self.span = span
        self.parent = parent
        self.microseconds = microseconds
    }
}

/// Of an answer to a request that was traced: the trace's id.
public let traceHeader = "Gd2-Trace-Id"
