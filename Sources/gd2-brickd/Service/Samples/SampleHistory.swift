import GlusterModel
import VolumeData

/// The samples of a node's bricks, and the schedule for reading them.
struct SampleHistory: Hashable, Sendable, Codable {
    struct Subject: Hashable, Sendable {
        /// The brick's ID.
        var key: String
        var volume: VolumeID
        var index: Int
        var isOnline: Bool
    }

    private(set) var tracks: [String: BrickTrack] = [:]

    /// Ends the tracks of all bricks except the `started` ones, and drops those that have expired.
    mutating func keep(_ started: Set<String>, at now: Int64) {
        for (key, track) in tracks {
            // A track is from the future if the clock has been set back.
            let times = now - SampleLimits.keptSeconds...now + SampleLimits.spanSeconds
            if !times.contains(track.end) {
                tracks[key] = nil
            } else if !track.isEnded, !started.contains(key) {
                tracks[key]?.isEnded = true
            }
        }
        let ended = tracks.filter(\.value.isEnded)
        guard ended.count > SampleLimits.endedTracks else { return }
        let oldest = ended.sorted { $0.value.end > $1.value.end }.dropFirst(
            SampleLimits.endedTracks)
        for (key, _) in oldest { tracks[key] = nil }
    }

    /// Returns the indexes of the `subjects` to read now, starting with the longest unread.
    func due(_ subjects: [Subject], at now: Int64, isWatched: Bool) -> [Int] {
        let share = subjects.count / SampleLimits.passesPerRound + 1
        let limit = max(SampleLimits.bricksPerPass, isWatched ? 0 : share)
        let waiting = subjects.indices.compactMap { number -> (number: Int, end: Int64)? in
            let subject = subjects[number]
            guard let track = tracks[subject.key], let last = track.spans.last, !track.isEnded
            else { return (number, 0) }
            let isQuiet = last.isIdle && last.isOffline != subject.isOnline
            let period =
                isWatched
                ? SampleLimits.watchedEvery
                : isQuiet ? SampleLimits.idleEvery : SampleLimits.busyEvery
            return now - last.end >= period ? (number, last.end) : nil
        }
        return waiting.sorted { $0.end < $1.end }.prefix(limit).map(\.number)
    }

    /// Returns true if the reading differs from the previous one.
    mutating func record(_ reading: BrickReading, of subject: Subject, at now: Int64) -> Bool {
        let age = min(max(reading.counters?.ageSeconds ?? 1, 1), SampleLimits.keptSeconds)
        var track =
            tracks[subject.key]
            ?? BrickTrack(volume: subject.volume, index: subject.index, start: max(now - age, 0))
        guard track.end < now else { return false }
        track.index = subject.index
        let hasChanged = track.record(reading, at: now)
        tracks[subject.key] = track
        return hasChanged
    }

    /// The total omits the shared storage volume `system`, whose bricks are on the system disks.
    func series(_ request: SampleRequest, system: VolumeID? = nil) -> [SampleSeries] {
        guard let volume = request.volume else {
            let counted = tracks.values.filter { $0.volume != system }
            return [SampleSeries(samples: Self.total(of: counted, request))]
        }
        // A brick shares its index with the brick that it replaced.
        return Dictionary(grouping: tracks.values.filter { $0.volume == volume }, by: \.index).map {
            let newestFirst = $1.sorted { $0.end > $1.end }
            let all = newestFirst.map { $0.samples(request) }
            return SampleSeries(
                index: $0, fileSystem: newestFirst[0].fileSystem,
                samples: (0..<request.count).map { step in all.lazy.compactMap { $0[step] }.first })
        }
    }

    /// Counts each file system's space once, however many bricks it has.
    private static func total(of tracks: [BrickTrack], _ request: SampleRequest) -> [UsageSample?] {
        let disks = Dictionary(grouping: tracks, by: \.fileSystem).values.map { tracks in
            tracks.map { $0.samples(request) }
        }
        return (0..<request.count).map { step in
            UsageSample.sum(
                disks.compactMap { bricks in
                    let parts = bricks.compactMap { $0[step] }
                    var disk = UsageSample.sum(parts)
                    if let online = parts.filter({ $0.capacity ?? 0 > 0 }).max(by: {
                        $0.used ?? 0 < $1.used ?? 0
                    }) {
                        disk?.used = online.used
                        disk?.capacity = online.capacity
                    }
                    return disk
                })
        }
    }

    /// Drops the tracks that a damaged file has made unusable.
    mutating func repair() { tracks = tracks.filter(\.value.isValid) }
}
