import FoundationEssentials
import GlusterModel
import Seeded
import Testing
import VolumeData

@testable import BrickService

@Suite struct SampleTests {
    /// The start of the first step.
    private static let zero: Int64 = 1_800_000_000
    private var history = SampleHistory()

    private static func subject(_ number: Int = 0, isOnline: Bool = true) -> SampleHistory.Subject {
        .init(
            key: "\(number)", volume: VolumeID(high: 0, low: 1), index: number, isOnline: isOnline)
    }

    @discardableResult
    private mutating func record(
        at seconds: Int64, written: UInt64?, startedAt: Int64 = 0, brick: Int = 0
    ) -> Bool {
        let reading = BrickReading(
            isOnline: true,
            counters: written.map { .init(read: 0, written: $0, ageSeconds: seconds - startedAt) },
            space: BrickUsage(
                fileSystem: 1, capacityBytes: 8 << 20, usedBytes: 1 << 20, freeBytes: 7 << 20))
        return history.record(reading, of: Self.subject(brick), at: Self.zero + seconds)
    }

    private func samples(step: Int64 = 60, count: Int) -> [UsageSample?] {
        history.series(SampleRequest(start: Self.zero, stepSeconds: step, count: count))[0].samples
    }

    private func rates(step: Int64 = 60, count: Int) -> [Double?] {
        samples(step: step, count: count).map { $0?.written }
    }

    @Test mutating func failedReadingsAndTheFutureAreGaps() {
        for (minute, written) in [600, 1_800, nil, 3_000, 3_060].enumerated() {
            record(at: 60 * Int64(minute + 1), written: written.map { UInt64($0) })
        }
        #expect(rates(count: 6) == [10, 20, nil, nil, 1, nil])
    }

    @Test mutating func totalOmitsTheSystemVolume() {
        record(at: 60, written: 60)
        let request = SampleRequest(start: Self.zero, stepSeconds: 60, count: 1)
        #expect(history.series(request)[0].samples != [nil])
        #expect(history.series(request, system: Self.subject().volume)[0].samples == [nil])
    }

    @Test mutating func restartedBrickCountsFromZero() {
        record(at: 60, written: 6_000)
        record(at: 120, written: 60, startedAt: 100)
        #expect(rates(count: 2) == [100, 1])
    }

    @Test mutating func longPauseIsAGapUnlessTheCountersProveThatTheBrickWasIdle() {
        record(at: 600, written: 0)
        record(at: 2_400, written: 0)
        record(at: 4_200, written: 999)
        record(at: 6_600, written: 600, startedAt: 6_000)
        #expect(rates(step: 600, count: 11) == [0, 0, 0, 0, nil, nil, nil, nil, nil, nil, 1])
    }

    @Test mutating func totalCountsAFileSystemOnceAndOmitsBricksThatWereNotStarted() {
        record(at: 60, written: 60)
        record(at: 120, written: 120)
        record(at: 120, written: 120, startedAt: 60, brick: 1)
        #expect(rates(count: 2) == [1, 3])
        #expect(samples(count: 2)[1]?.capacity == Double(8 << 20))
        history.keep([], at: Self.zero + 180)
        #expect(samples(count: 3)[2] == nil)
        history.keep([], at: Self.zero + 90_000)
        #expect(history.tracks.isEmpty)
    }

    @Test mutating func idleBrickIsReadRarelyAndNeedsNoSaving() {
        record(at: 60, written: 0)
        let hasChanged = record(at: 360, written: 0)
        #expect(!hasChanged && history.tracks["0"]?.spans.count == 1)
        let (one, now) = ([Self.subject()], Self.zero + 420)
        #expect(history.due(one, at: now, isWatched: false).isEmpty)
        #expect(history.due(one, at: now, isWatched: true) == [0])
        #expect(history.due([Self.subject(isOnline: false)], at: now, isWatched: false) == [0])
        let many = (0..<1_200).map { Self.subject($0) }
        #expect(history.due(many, at: now, isWatched: true).count == 64)
        #expect(history.due(many, at: now, isWatched: false).count == 151)
    }

    @Test(arguments: [false, true])
    mutating func randomReadingsStayBoundedAndLoseNoBytes(hasFaults: Bool) throws {
        var random = SplitMix(seed: 58)
        var (now, written, started): (Int64, UInt64, Int64) = (0, 0, 0)
        while now < 80_000 {
            now += .random(in: 15...150, using: &random)
            written += Bool.random(using: &random) ? 0 : .random(in: 1...1_000, using: &random)
            let fault = hasFaults ? Int.random(in: 0..<100, using: &random) : 99
            if fault == 0 { now += 2_000 }
            if fault < 10 { (started, written) = (now - .random(in: 0...10, using: &random), 0) }
            if fault == 10 { history.keep([], at: Self.zero + now) }
            record(at: now, written: (20..<50).contains(fault) ? nil : written, startedAt: started)
        }
        let track = try #require(history.tracks["0"])
        #expect(track.isValid && track.spans.count <= (hasFaults ? SampleLimits.spans : 300))
        #expect(
            try JSONDecoder().decode(SampleHistory.self, from: JSONEncoder().encode(history))
                == history)
        guard !hasFaults else { return }
        let rate = try #require(rates(step: now, count: 1)[0])
        #expect(abs(rate * Double(now) - Double(written)) < 1)
    }
}
