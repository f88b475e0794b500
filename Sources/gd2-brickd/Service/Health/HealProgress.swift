import RESTAPI

/// Tracks one brick's heal backlog across readings.
struct HealProgress: Hashable, Sendable {
    struct Reading: Hashable, Sendable {
        var seconds: Int64
        var entries: Int
        /// A few of the listed GFIDs. The count alone misses progress while new entries arrive.
        var sample: [String] = []
        /// True if an entry in the previous reading's sample has healed.
        var hasHealedSample = false
        /// How often the self-heal daemon's network threads have woken up. A large file can take
        /// hours to heal, and only this shows progress meanwhile.
        var wakeups = 0
    }

    private static let busyWakeupsPerSecond = 20
    /// The shortest period from which a rate is computed.
    private static let rateSeconds: Int64 = 10

    private(set) var last: Reading
    private var peak: Reading
    private var quietSeconds: Int64 = 0
    private var isBusy = false

    init(_ first: Reading) { (last, peak) = (first, first) }

    mutating func add(_ reading: Reading) {
        if reading.entries >= peak.entries { peak = reading }
        let elapsed = reading.seconds - last.seconds
        if reading.entries < last.entries || reading.hasHealedSample {
            quietSeconds = 0
        } else {
            guard elapsed >= Self.rateSeconds else { return }
            isBusy = reading.wakeups - last.wakeups > Self.busyWakeupsPerSecond * Int(elapsed)
            // A crawl that heals nothing does not reset the time.
            if !isBusy { quietSeconds += elapsed }
        }
        last = reading
    }

    var idleSeconds: Int64 { isBusy ? 0 : quietSeconds }

    var remainingSeconds: Int64? {
        let (healed, elapsed) = (peak.entries - last.entries, last.seconds - peak.seconds)
        guard healed > 0, elapsed >= Self.rateSeconds, last.entries < BrickHealInfo.countedMax
        else { return nil }
        return Int64(last.entries) * elapsed / Int64(healed)
    }
}
