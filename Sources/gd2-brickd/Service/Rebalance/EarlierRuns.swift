import GlusterModel
import Synchronization
import VolumeData

/// Totals of a node's rebalance runs that failed or were repeated, needed because each process
/// counts from zero. The totals are kept in memory, so restarting gd2-brickd resets them.
struct EarlierRuns: Sendable {
    /// A single failure is usually caused by a brick that is restarting.
    static let failuresMax = 3
    /// After this many repeats, a removal completes anyway, and its commit reports a leftover file.
    static let repeatsMax = 10
    /// A run that lasts this long is considered to have recovered from the earlier failures.
    private static let recoveredSeconds = 60
    private static let summed = ["files", "size", "run-time"]
    private static let known = Mutex<[VolumeID: (task: String?, runs: EarlierRuns)]>([:])

    private var sums: [String: Int] = [:]
    private var failures = 0
    private var repeats = 0
    private var last: RebalanceReport?

    init() {}

    init(of volume: Volume) {
        let entry = Self.known.withLock { $0[volume.id] }
        self = entry.flatMap { $0.task == Self.task(volume) ? $0.runs : nil } ?? EarlierRuns()
    }

    var mayRepeat: Bool { repeats < Self.repeatsMax }

    func save(for volume: Volume) {
        Self.known.withLock { $0[volume.id] = (Self.task(volume), self) }
    }

    private static func task(_ volume: Volume) -> String? {
        volume.head.tasks?[RebalanceDaemon.kind]?.id
    }

    mutating func add(_ report: RebalanceReport) {
        for key in Self.summed { sums[key, default: 0] += report.numbers[key] ?? 0 }
        failures = report.state == .failed ? failures + 1 : 0
        if report.state == .completed { repeats += 1 }
        last = report
    }

    /// Returns the final response of a process, with the counts of the earlier runs added.
    func total(with answer: [String: String]) -> [String: String] {
        let numbers = RebalanceReport(answer).numbers
        return sums.reduce(into: answer) { $0[$1.key] = "\($1.value + (numbers[$1.key] ?? 0))" }
    }

    /// Returns the task's report, based on the report of its current process.
    func report(with current: RebalanceReport, log: String) -> RebalanceReport {
        var report = current
        report.numbers.merge(sums, uniquingKeysWith: +)
        guard [.running, .failed].contains(current.state) else { return report }
        report.state = .running
        if failures >= Self.failuresMax, current.numbers["run-time"] ?? 0 < Self.recoveredSeconds {
            report.state = .failed
            report.numbers["failures"] = last?.numbers["failures"]
            report.message =
                "the rebalance has failed \(failures) times in a row and is being retried; "
                + "check that all bricks are online and that no files are in split-brain; "
                + "for details, see \(log)"
        }
        return report
    }
}
