/// `options/tracing`: where traces go.
public struct StoredTracing: Hashable, Sendable, Codable {
    public var schema = 1
    /// Of a collector for OTLP over HTTP, with its path.
    public var url: String
    /// The share of traces that is recorded, 0 to 1.
    public var fraction: Double

    public init(url: String, fraction: Double) {
        self.url = url
        self.fraction = fraction
    }
}
