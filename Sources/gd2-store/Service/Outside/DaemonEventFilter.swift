/// Keeps repeated events, or a flood on the port, from filling the store.
struct DaemonEventFilter {
    /// When each event passed, within the last window.
    private var passed: [DaemonEvent: Duration] = [:]

    mutating func admits(_ event: DaemonEvent, now: Duration) -> Bool {
        passed = passed.filter { now - $0.value < Limits.daemonEventWindow }
        guard passed[event] == nil,
            passed.keys.count(where: { $0.name == event.name }) < Limits.daemonEventsOfAKind
        else { return false }
        passed[event] = now
        return true
    }
}
