/// Tracks which connections have sent data over TLS, and picks the ones to evict at the limits.
/// Clients that cannot complete the handshake never lock out clients that can.
struct ConnectionTable {
    var handshakesMax: Int
    let totalMax: Int
    /// Connections with a pending handshake, oldest first.
    private var waiting: [Int] = []
    private var proven: Set<Int> = []
    private var next = 0

    init(handshakesMax: Int, totalMax: Int) {
        self.handshakesMax = handshakesMax
        self.totalMax = totalMax
    }

    var count: Int { waiting.count + proven.count }
    var hasClients: Bool { !proven.isEmpty }

    /// The connection to evict for a new one, and the reason.
    struct Eviction: Hashable {
        var number: Int
        var reason: RefusalCount.Reason
    }

    /// Returns the new connection's number and the connection to evict, if any: the oldest pending
    /// handshake, which may be the new connection itself.
    mutating func accept() -> (number: Int, eviction: Eviction?) {
        let number = next
        next += 1
        let isFull = count >= totalMax
        waiting.append(number)
        guard isFull || waiting.count > handshakesMax else { return (number, nil) }
        let gone = waiting.removeFirst()
        return (number, Eviction(number: gone, reason: isFull ? .full : .crowded))
    }

    mutating func prove(_ number: Int) {
        guard let index = waiting.firstIndex(of: number) else { return }
        waiting.remove(at: index)
        proven.insert(number)
    }

    /// Handles a handshake timeout. Returns true if the connection must be closed.
    mutating func expire(_ number: Int) -> Bool {
        guard let index = waiting.firstIndex(of: number) else { return false }
        waiting.remove(at: index)
        return true
    }

    mutating func end(_ number: Int) {
        if proven.remove(number) == nil { _ = expire(number) }
    }
}

/// Counts closed connections by reason since the last log message.
struct RefusalCount {
    enum Reason: String, CaseIterable {
        /// The handshake timed out.
        case late
        /// Too many pending handshakes.
        case crowded
        /// Too many connections.
        case full
    }

    private var counts: [Reason: Int] = [:]
    private var loggedAt: ContinuousClock.Instant?

    /// Returns the counts to log now, or nil if it is too early to log again.
    mutating func note(
        _ reason: Reason, now: ContinuousClock.Instant, every: Duration
    ) -> [(reason: Reason, count: Int)]? {
        counts[reason, default: 0] += 1
        if let loggedAt, now - loggedAt < every { return nil }
        loggedAt = now
        let reported = Reason.allCases.compactMap { reason in
            counts[reason].map { (reason: reason, count: $0) }
        }
        counts = [:]
        return reported
    }
}
