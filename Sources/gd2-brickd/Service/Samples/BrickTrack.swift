import GlusterModel
import VolumeData

/// What one brick reported at one time.
struct BrickReading: Hashable, Sendable {
    /// The totals of the brick's debug/io-stats xlator.
    struct Counters: Hashable, Sendable, Codable {
        var read: UInt64
        var written: UInt64
        /// How long ago the process started, or `volume profile` cleared the counters.
        var ageSeconds: Int64
    }

    var isOnline: Bool
    /// Nil if the brick is offline, or did not respond in time.
    var counters: Counters?
    var space: BrickUsage?
}

/// One brick's throughput and usage over the last day, as consecutive spans of time. Old spans are
/// merged, and a period without change is a single span.
struct BrickTrack: Hashable, Sendable, Codable {
    /// Starts at the end of the previous span. Nil means unknown.
    struct Span: Hashable, Sendable, Codable {
        /// Seconds since 1970.
        var end: Int64
        /// Bytes transferred during the span.
        var read: Double?
        var written: Double?
        /// Bytes at the end of the span. Both are zero for an offline brick.
        var used: Double?
        var capacity: Double?

        static func offline(until end: Int64) -> Span {
            Span(end: end, read: 0, written: 0, used: 0, capacity: 0)
        }

        var isIdle: Bool { read == 0 && written == 0 }
        var isOffline: Bool { capacity == 0 }

        func repeats(_ other: Span) -> Bool {
            read == other.read && written == other.written && used == other.used
                && capacity == other.capacity && (isIdle || read == nil)
        }

        func isKnownLike(_ other: Span) -> Bool {
            (read == nil) == (other.read == nil) && (used == nil) == (other.used == nil)
                && isOffline == other.isOffline
        }
    }

    var volume: VolumeID
    var index: Int
    /// True if the volume was stopped or deleted, or the brick was removed.
    var isEnded = false
    private(set) var fileSystem: UInt64 = 0
    private(set) var start: Int64
    private(set) var spans: [Span] = []
    private var counters: BrickReading.Counters?

    init(volume: VolumeID, index: Int, start: Int64) {
        self.volume = volume
        self.index = index
        self.start = start
    }

    var end: Int64 { spans.last?.end ?? start }

    /// Returns false if the reading only extended the last span. `now` must be after ``end``.
    mutating func record(_ reading: BrickReading, at now: Int64) -> Bool {
        let age = max(reading.counters?.ageSeconds ?? 1, 1)
        if isEnded, end < now - age { spans.append(.offline(until: now - age)) }
        isEnded = false
        // The age is in whole seconds, and is read slightly before `now`.
        let isReset = reading.counters != nil && age <= now - end + 1
        var span = reading.isOnline ? span(of: reading, isReset, now) : .offline(until: now)
        let isUnchanged = spans.last?.repeats(span) == true
        if now - end > SampleLimits.spanSeconds, isReset || !isUnchanged {
            // The brick was not sampled for a long time, so the time of its traffic is unknown.
            let isRecent = isReset && age < SampleLimits.spanSeconds
            spans.append(Span(end: now - (isRecent ? age : 1)))
            if !isRecent, reading.isOnline { (span.read, span.written) = (nil, nil) }
        }
        counters = reading.counters
        fileSystem = reading.space?.fileSystem ?? fileSystem
        let extends = spans.last?.repeats(span) == true
        if extends { spans.removeLast() }
        spans.append(span)
        compact(at: now)
        return !extends
    }

    private func span(of reading: BrickReading, _ isReset: Bool, _ now: Int64) -> Span {
        // Rounded to MiB, because a brick may share its file system with logs.
        var span = Span(
            end: now, used: reading.space.map { Double(($0.usedBytes >> 20) << 20) },
            capacity: reading.space.map { Double($0.capacityBytes) })
        let base = isReset ? BrickReading.Counters(read: 0, written: 0, ageSeconds: 0) : counters
        if let base, let new = reading.counters, new.read >= base.read, new.written >= base.written
        {
            (span.read, span.written) = (
                Double(new.read - base.read), Double(new.written - base.written)
            )
        }
        return span
    }

    private mutating func compact(at now: Int64) {
        var kept: [Span] = []
        for var span in spans {
            guard span.end > now - SampleLimits.keptSeconds else {
                start = span.end
                continue
            }
            let isRecent = span.end > now - SampleLimits.fineKeptSeconds
            let longest = isRecent ? SampleLimits.fineSeconds : SampleLimits.coarseSeconds
            let from = kept.dropLast().last?.end ?? start
            if let last = kept.last, last.isKnownLike(span), span.end - from <= longest {
                span.read = span.read.map { $0 + (last.read ?? 0) }
                span.written = span.written.map { $0 + (last.written ?? 0) }
                kept.removeLast()
            }
            kept.append(span)
        }
        if kept.count > SampleLimits.spans {
            kept.removeFirst(kept.count - SampleLimits.spans)
            kept[0] = Span(end: kept[0].end)
        }
        spans = kept
    }

    /// Spreads each span's traffic evenly over its time.
    func samples(_ request: SampleRequest) -> [UsageSample?] {
        let all = isEnded ? spans : spans + [Span(end: .max)]
        var first = 0
        return (0..<request.count).map { step in
            let from = request.start + Int64(step) * request.stepSeconds
            let until = from + request.stepSeconds
            while first < all.count, all[first].end <= from { first += 1 }
            var (sample, unknownSeconds): (UsageSample?, Int64) = (nil, 0)
            for number in first..<all.count {
                let (span, begin) = (all[number], number == 0 ? start : all[number - 1].end)
                let seconds = min(span.end, until) - max(begin, from)
                guard seconds > 0 else { break }
                var next = sample ?? UsageSample()
                if let read = span.read, let written = span.written {
                    let share = Double(seconds) / (Double(span.end) - Double(begin))
                    next.read = (next.read ?? 0) + read * share
                    next.written = (next.written ?? 0) + written * share
                } else {
                    unknownSeconds += seconds
                }
                if span.used != nil { (next.used, next.capacity) = (span.used, span.capacity) }
                sample = next
            }
            guard var found = sample else { return nil }
            let seconds = Double(max(request.stepSeconds - unknownSeconds, 1))
            (found.read, found.written) = (
                found.read.map { $0 / seconds }, found.written.map { $0 / seconds }
            )
            return found
        }
    }

    /// False for a track from a damaged file.
    var isValid: Bool {
        let times = [start] + spans.map(\.end)
        return start >= 0 && zip(times, times.dropFirst()).allSatisfy { $0 < $1 }
    }
}
