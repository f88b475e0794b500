/// The current value of a gauge. Add new metric names to docs/operators/metrics.md.
public struct MetricSample: Hashable, Sendable {
    public var name: String
    public var value: Double
    public var labels: [String: String]

    public init(_ name: String, _ value: some BinaryInteger, _ labels: [String: String] = [:]) {
        self.name = name
        self.value = Double(value)
        self.labels = labels
    }

    public init(_ name: String, _ isTrue: Bool, _ labels: [String: String] = [:]) {
        self.init(name, isTrue ? 1 : 0, labels)
    }
}
