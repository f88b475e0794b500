import FoundationEssentials
import RESTAPI

/// Tracks the current and the last run for each of a task's subjects.
struct ReconcilerState {
    struct Active {
        var start: Duration
        /// True if a user requested another run while this run was in progress.
        var repeats = false
    }

    private struct Outcome {
        var duration: Duration
        var error: String?
    }

    /// A run older than this no longer delays the run for the next subject.
    static let turn = Duration.seconds(1)
    /// The maximum number of concurrent runs, not counting stuck runs.
    static let runsMax = 16
    private static let subjectsNamed = 3
    private static let errorLength = 500

    let deadline: Duration
    let concurrency: Int
    var isRequested = false
    private var isDispatching = false
    private var pauseReason: String?
    private(set) var active: [String: Active] = [:]
    private var outcomes: [String: Outcome] = [:]
    private var lastRunMs: Int64?

    init(deadline: Duration, concurrency: Int) {
        self.deadline = deadline
        self.concurrency = concurrency
    }

    /// Returns true if a user requested this pass over the subjects.
    mutating func beginPass() -> Bool {
        let wasRequested = isRequested
        (isRequested, isDispatching) = (false, true)
        return wasRequested
    }

    mutating func pause(_ reason: String) { (isDispatching, pauseReason) = (false, reason) }

    /// Discards the outcomes of subjects that need no more work.
    mutating func endPass(subjects: Set<String>, atMs: Int64) {
        (isDispatching, pauseReason) = (false, nil)
        outcomes = outcomes.filter { subjects.contains($0.key) }
        if subjects.isEmpty { lastRunMs = atMs }
    }

    func hasCapacity(at now: Duration) -> Bool {
        let ages = active.values.map { now - $0.start }
        let (young, current) = (ages.count { $0 < Self.turn }, ages.count { $0 <= deadline })
        return young < concurrency && current < Self.runsMax
    }

    /// Returns false if the subject's previous run has not finished.
    mutating func start(_ subject: String, at now: Duration, isRequested: Bool) -> Bool {
        guard active[subject] == nil else {
            if isRequested { active[subject]?.repeats = true }
            return false
        }
        active[subject] = Active(start: now)
        return true
    }

    /// If `repeats` is true, the caller must run the subject again.
    mutating func finish(_ subject: String, error: String?, at now: Duration, ms: Int64)
        -> (isNewError: Bool, repeats: Bool)
    {
        let run = active[subject] ?? Active(start: now)
        active[subject] = run.repeats ? Active(start: now) : nil
        let outcome = Outcome(
            duration: now - run.start, error: error.map { String($0.prefix(Self.errorLength)) })
        let last = outcomes.updateValue(outcome, forKey: subject)
        lastRunMs = ms
        return (error != nil && outcome.error != last?.error, run.repeats)
    }

    func fill(_ info: inout TaskInfo, at now: Duration) {
        let failed = outcomes.compactMapValues { $0.error }
        // If a run failed after exceeding its deadline, the next run is likely to hang too, so the
        // task still counts as stuck between runs.
        var stuck = failed.filter { outcomes[$0.key]?.duration ?? .zero > deadline }
        for (subject, run) in active where now - run.start > deadline {
            stuck[subject] = "running for \((now - run.start).components.seconds) s"
        }
        if !stuck.isEmpty {
            (info.state, info.message) = (.stuck, Self.text(stuck))
        } else if let pauseReason {
            (info.state, info.message) = (.paused, pauseReason)
        } else if !failed.isEmpty {
            (info.state, info.message) = (.failed, Self.text(failed))
        } else {
            info.state = lastRunMs == nil ? .waiting : .ok
        }
        info.isRunning =
            isRequested || isDispatching || active.values.contains { now - $0.start <= deadline }
        guard let lastRunMs else { return }
        info.lastRun = Date(timeIntervalSince1970: Double(lastRunMs) / 1_000).ISO8601Format()
        let longest = outcomes.values.map(\.duration).max() ?? .zero
        info.durationMs = Int64(longest / .milliseconds(1))
    }

    private static func text(_ messages: [String: String]) -> String {
        let named = messages.sorted { $0.key < $1.key }.prefix(subjectsNamed).map {
            $0.key.isEmpty ? $0.value : "\($0.key): \($0.value)"
        }
        let more = messages.count - named.count
        return named.joined(separator: "; ") + (more > 0 ? "; and \(more) more" : "")
    }
}
