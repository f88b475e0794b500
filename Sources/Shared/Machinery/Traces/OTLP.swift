public import GlusterModel

/// Encodes spans as OTLP/HTTP JSON: IDs in hexadecimal, enums as numbers, 64-bit values as strings
/// (https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding).
public enum OTLP {
    public static func request(_ spans: [Span], program: String, host: String) -> JSONValue {
        let resources = Dictionary(grouping: spans, by: \.program).map {
            other, spans -> JSONValue in
            let names =
                other.map { ["service.name": $0] } ?? ["service.name": program, "host.name": host]
            let scope: JSONValue = ["scope": ["name": "gd2"], "spans": .array(spans.map(json))]
            return ["resource": ["attributes": attributes(names)], "scopeSpans": [scope]]
        }
        return ["resourceSpans": .array(resources)]
    }

    private static func json(_ span: Span) -> JSONValue {
        let name = Redaction.text(span.name)
        var fields = [
            "traceId": span.context.trace, "spanId": span.context.span, "name": name,
            "startTimeUnixNano": "\(span.startNs)", "endTimeUnixNano": "\(span.endNs)",
        ].mapValues(JSONValue.string)
        fields["parentSpanId"] = span.parent.map { .string($0.span) }
        fields["attributes"] = attributes(Redaction.fields(span.attributes))
        // STATUS_CODE_ERROR of trace.proto.
        if let error = span.error {
            fields["status"] = ["code": 2, "message": .string(Redaction.text(error))]
        }
        return .object(fields)
    }

    private static func attributes(_ values: [String: String]) -> JSONValue {
        .array(values.map { ["key": .string($0), "value": ["stringValue": .string($1)]] })
    }
}
