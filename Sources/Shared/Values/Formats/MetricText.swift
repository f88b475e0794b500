/// Metrics in the Prometheus text format 0.0.4, which requires the lines of a metric to be grouped
/// (https://prometheus.io/docs/instrumenting/exposition_formats/).
public struct MetricText: Sendable {
    /// The lines of each metric, by its TYPE line.
    private var families: [String: String] = [:]

    public init(_ samples: [MetricSample]) {
        for sample in samples {
            let labels = sample.labels.map(Self.label).sorted().joined(separator: ",")
            families["# TYPE \(sample.name) gauge", default: ""] +=
                "\(sample.name)\(labels.isEmpty ? "" : "{\(labels)}") \(sample.value)\n"
        }
    }

    public var text: String { families.sorted { $0.key < $1.key }.map { "\($0)\n\($1)" }.joined() }

    /// Merges the metrics output of another gd2 program.
    public mutating func merge(_ text: String) {
        var family = ""
        for line in text.utf8.split(separator: UInt8(ascii: "\n")).map(Substring.init) {
            if line.hasPrefix("# TYPE ") {
                family = String(line)
            } else {
                families[family, default: ""] += "\(line)\n"
            }
        }
    }

    /// `name="value"`.
    public static func label(_ name: String, _ value: String) -> String {
        var text = name + "=\""
        for scalar in value.unicodeScalars {
            switch scalar {
            case "\\": text += "\\\\"
            case "\"": text += "\\\""
            case "\n": text += "\\n"
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text + "\""
    }
}
