/// Measures how long each failure has lasted, on one node's monotonic clock.
///
/// The timers exist only in memory. A restart or a gap between surveys starts them again, so no
/// event and no change of the wall clock can make a failure seem older than it is.
struct FailureTimers: Sendable {
    struct Start: Hashable, Sendable {
        var time: Duration
        /// Only for display.
        var unixSeconds: Int64
    }

    private(set) var starts: [FailedPart: Start] = [:]
    private var lastSurvey = Duration.zero

    /// `parts` are all current failures.
    mutating func observe(_ parts: some Sequence<FailedPart>, at now: Start) {
        let known = now.time - lastSurvey > RepairLimits.surveyGap ? [:] : starts
        starts = Dictionary(uniqueKeysWithValues: parts.map { ($0, known[$0] ?? now) })
        lastSurvey = now.time
    }

    /// Prevents a slow replacement from counting as a gap between surveys.
    mutating func skipGap(until now: Duration) { lastSurvey = now }

    /// The failures that had lasted for `delay` at the last survey.
    func expired(after delay: Duration) -> Set<FailedPart> {
        Set(starts.filter { lastSurvey - $0.value.time >= delay }.keys)
    }
}
