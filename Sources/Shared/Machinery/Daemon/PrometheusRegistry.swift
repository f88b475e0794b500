import CoreMetrics
import Formats
import Glibc
import Synchronization

/// All metrics of this process, written as Prometheus text (exposition format 0.0.4).
final class PrometheusRegistry: MetricsFactory, Sendable {
    private enum Kind: String { case counter, gauge, summary, histogram }

    /// The upper bounds of a timer's buckets, in seconds.
    private static let bounds = [0.001, 0.005, 0.025, 0.1, 0.25, 1, 2.5, 10, 60, Double.infinity]

    private struct Series: Hashable {
        var name: String
        var labels: [String]
    }

    private struct Sample {
        var kind: Kind
        var sum = 0.0
        var count: Int64 = 0
        /// For each bound, the number of values up to that bound. Empty until the first value.
        var buckets: [Int64] = []
    }

    /// The handles of a series share its cell, so an update does not look up the series.
    private final class Cell: Sendable {
        let sample: Mutex<Sample>

        init(_ kind: Kind) { sample = Mutex(Sample(kind: kind)) }
    }

    private let cells = Mutex<[Series: Cell]>([:])
    /// Each adds text of its own to a scrape.
    let collectors = Mutex<[@Sendable () -> String]>([])

    func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
        handle(label, dimensions, .counter)
    }

    func makeRecorder(
        label: String, dimensions: [(String, String)], aggregate: Bool
    ) -> any RecorderHandler {
        handle(label, dimensions, aggregate ? .summary : .gauge)
    }

    func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
        handle(label + "_seconds", dimensions, .histogram)
    }

    func destroyCounter(_ handler: any CounterHandler) {}
    func destroyRecorder(_ handler: any RecorderHandler) {}
    func destroyTimer(_ handler: any TimerHandler) {}

    /// Series in the order of their names.
    func text() -> String {
        let all = cells.withLock { $0 }.mapValues { $0.sample.withLock { $0 } }
            .sorted {
                ($0.key.name, $0.key.labels.joined()) < ($1.key.name, $1.key.labels.joined())
            }
        var text = ""
        var last = ""
        for (series, sample) in all {
            if series.name != last { text += "# TYPE \(series.name) \(sample.kind.rawValue)\n" }
            last = series.name
            let labels =
                series.labels.isEmpty ? "" : "{" + series.labels.joined(separator: ",") + "}"
            for (bound, count) in zip(Self.bounds, sample.buckets) {
                let all = series.labels + ["le=\"\(bound.isFinite ? "\(bound)" : "+Inf")\""]
                text += "\(series.name)_bucket{\(all.joined(separator: ","))} \(count)\n"
            }
            if sample.kind == .summary || sample.kind == .histogram {
                text += "\(series.name)_sum\(labels) \(sample.sum)\n"
                text += "\(series.name)_count\(labels) \(sample.count)\n"
            } else {
                text += "\(series.name)\(labels) \(sample.sum)\n"
            }
        }
        return text + collectors.withLock { $0 }.map { $0() }.joined()
    }

    private func handle(
        _ label: String, _ dimensions: [(String, String)], _ kind: Kind
    ) -> Handle {
        let series = Series(
            name: Self.name(label),
            labels: dimensions.map { MetricText.label(Self.name($0.0), $0.1) })
        let cell = cells.withLock { cells in
            if let known = cells[series] { return known }
            let new = Cell(kind)
            // Bounded: a label that takes any value must not fill the memory.
            if cells.count < Limits.metricSeries { cells[series] = new }
            return new
        }
        return Handle { update in
            cell.sample.withLock { sample in
                switch update {
                case .add(let value): sample.sum += value
                case .set(let value): sample.sum = value
                case .record(let value):
                    sample.sum = kind == .gauge ? value : sample.sum + value
                    sample.count += 1
                    guard kind == .histogram else { break }
                    if sample.buckets.isEmpty { sample.buckets = Self.bounds.map { _ in 0 } }
                    for (index, bound) in Self.bounds.enumerated() where value <= bound {
                        sample.buckets[index] += 1
                    }
                case .reset: sample = Sample(kind: kind)
                }
            }
        }
    }

    private static func name(_ label: String) -> String {
        String(label.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
    }
}

private final class Handle: CounterHandler, RecorderHandler, TimerHandler {
    enum Update {
        case add(Double)
        case set(Double)
        case record(Double)
        case reset
    }

    private let update: @Sendable (Update) -> Void

    init(_ update: @escaping @Sendable (Update) -> Void) { self.update = update }

    func increment(by amount: Int64) { update(.add(Double(amount))) }
    func reset() { update(.reset) }
    func record(_ value: Int64) { update(.record(Double(value))) }
    func record(_ value: Double) { update(.record(value)) }
    func recordNanoseconds(_ duration: Int64) { update(.record(Double(duration) / 1e9)) }
}
