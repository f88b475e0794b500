/// `options/tracing`: where traces go.
public struct StoredTracing: Hashable, Sendable, Codable {
    public var schema = 1
    /// The URL of an OTLP/HTTP collector, including the path.
    public var url: String
    /// The fraction of traces to record, from 0 to 1.
    public var fraction: Double

    public init(url: String, fraction: Double) {
        self.url = url
        self.fraction = fraction
    }
}
