/// Samples of each brick's used space over the last week, for estimating its growth.
struct UsageHistory: Hashable, Sendable, Codable {
    struct Sample: Hashable, Sendable, Codable {
        /// Seconds since 1970.
        var time: Int64
        var usedBytes: UInt64
    }

    private static let day: Int64 = 86_400
    /// A week averages out nightly and weekly jobs.
    private static let keptSeconds = 7 * day
    private static let sampleSeconds = day / 4
    /// The shortest period from which a rate is computed.
    private static let rateSeconds: Int64 = 600

    /// By brick ID, oldest first.
    private var samples: [String: [Sample]] = [:]

    /// Returns true if the history changed.
    mutating func record(_ usedBytes: [String: UInt64], at now: Int64) -> Bool {
        let before = samples
        // Samples from the future remain after the clock has been set back.
        samples = samples.compactMapValues { all in
            let kept = all.filter { (now - Self.keptSeconds...now).contains($0.time) }
            return kept.isEmpty ? nil : kept
        }
        for (brick, used) in usedBytes
        where samples[brick]?.last.map({ now - $0.time >= Self.sampleSeconds }) ?? true {
            samples[brick, default: []].append(Sample(time: now, usedBytes: used))
        }
        return samples != before
    }

    func bytesPerDay(of brick: String, usedBytes: UInt64, at now: Int64) -> Int64? {
        guard let first = samples[brick]?.first, now - first.time >= Self.rateSeconds else {
            return nil
        }
        let days = Double(now - first.time) / Double(Self.day)
        return Int64(exactly: ((Double(usedBytes) - Double(first.usedBytes)) / days).rounded())
    }
}
