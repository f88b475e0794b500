import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import Testing

@testable import FeatureControl

struct SnapshotScheduleTests {
    /// A Thursday.
    private let christmasEve = Date(timeIntervalSince1970: 1_798_070_400)

    private func schedule(
        _ every: String, at: String? = nil, keep: Int = 2, since: Date = .distantPast
    ) throws -> SnapshotSchedule {
        let spec = SnapSchedule(volume: "gv0", name: "s", every: every, at: at, keep: keep)
        var schedule = try SnapshotSchedule(spec, now: christmasEve)
        schedule.sinceMs = since == .distantPast ? 0 : schedule.sinceMs
        return schedule
    }

    @Test(arguments: [
        ("15m", nil, "2026-12-24T13:30:00Z"), ("1H", "00:20", "2026-12-24T13:20:00Z"),
        ("6 hours", nil, "2026-12-24T12:00:00Z"), ("daily", "2:30", "2026-12-24T02:30:00Z"),
        ("1d", "13:41", "2026-12-23T13:41:00Z"), ("1 week", "03:00", "2026-12-20T03:00:00Z"),
        ("weekly", nil, "2026-12-20T00:00:00Z"),
    ])
    func intervalsStartAtAlignedTimes(every: String, at: String?, begin: String) throws {
        let now = christmasEve + 13 * 3_600 + 40 * 60 + 5
        let schedule = try schedule(every, at: at)
        #expect(schedule.turn(at: now).formatted(.iso8601) == begin)
        #expect(schedule.turn(at: schedule.next(after: now)) == schedule.next(after: now))
    }

    @Test(arguments: [
        ("", nil), ("7h", nil), ("0m", nil), ("1.5h", nil), ("-1h", nil), ("d", nil), ("1x", nil),
        ("367d", nil), ("9223372036854775807w", nil), ("1d", "24:00"), ("1d", "02.30"),
        ("1d", "1:2:3"), ("1d", "-1:00"), ("1h", "01:00"),
    ])
    func rejectsInvalidIntervalsAndTimes(every: String, at: String?) {
        #expect(throws: GD2Error.self) { try schedule(every, at: at) }
    }

    @Test func aNodeWithoutTheTimeZoneUsesTheStoredRule() throws {
        var spec = SnapSchedule(volume: "gv0", name: "s", every: "1d", at: "10:00", keep: 1)
        spec.timeZone = "Asia/Tokyo"
        var schedule = try SnapshotSchedule(spec, now: christmasEve)
        #expect(schedule.next(after: christmasEve) == christmasEve + 3_600)
        schedule.timeZone = "Not/Installed"
        #expect(schedule.next(after: christmasEve) == christmasEve + 3_600)
    }

    @Test(arguments: ["", "Berlin", "Europe", "localtime", "Europe/../UTC", "+02:00"])
    func rejectsUnknownTimeZones(name: String) {
        #expect(throws: GD2Error.self) { _ = try ScheduleZone.validated(name) }
    }

    @Test func onlyUTCIsAcceptedBesideOlderNodes() async throws {
        let core = try SnapshotVolumes()
        var spec = SnapSchedule(volume: "gv0", name: "s", every: "1d", keep: 1)
        spec.timeZone = "UTC"
        #expect(try await ScheduleChange.setting(spec, core).schedule.timeZone == nil)
        spec.timeZone = "Asia/Tokyo"
        let zoned = spec
        let error = await #expect(throws: GD2Error.self) {
            _ = try await ScheduleChange.setting(zoned, core)
        }
        #expect(error?.code == .conflict)
    }

    @Test func rejectsAKeepCountOutOfRange() throws {
        for keep in [-1, 0, 257] {
            #expect(throws: GD2Error.self) { try schedule("1d", keep: keep) }
        }
    }

    @Test func oneNodeTakesEachSnapshotWithFailoverToTheNext() async throws {
        let core = try SnapshotVolumes()
        let schedule = try schedule("1h")
        let (first, second) = (0, 1)
        func take(_ place: Int, _ seconds: Double) async throws -> Int {
            try await ScheduledSnapshots().take(
                schedule, core.current.volume, place: place, core, now: christmasEve + seconds)
            return core.current.records.count
        }
        #expect(try await take(3, 3_000) == 0)
        #expect(try await take(second, 60) == 0)
        #expect(try await take(first, 60) == 1)
        #expect(core.current.records.keys.first == "s_GMT_2026_12_24_00_00_00")
        #expect(try await take(first, 75) == 1)
        #expect(try await take(second, 3_599) == 1)
        #expect(try await take(second, 3_600 + 130) == 2)
        #expect(try await take(first, 3_600 + 140) == 2)
    }

    @Test func failoverWorksWithinTheShortestInterval() async throws {
        let core = try SnapshotVolumes()
        for (seconds, count) in [(19.0, 0), (20, 1)] {
            try await ScheduledSnapshots().take(
                try schedule("1m"), core.current.volume, place: 1, core,
                now: christmasEve + seconds)
            #expect(core.current.records.count == count)
        }
    }

    @Test func skipsSnapshotsDueBeforeTheScheduleWasCreated() async throws {
        let core = try SnapshotVolumes()
        var schedule = try schedule("1h")
        schedule.sinceMs = Int64(christmasEve.timeIntervalSince1970 + 1) * 1_000
        for (seconds, count) in [(100.0, 0), (3_600, 1)] {
            try await ScheduledSnapshots().take(
                schedule, core.current.volume, place: 0, core,
                now: christmasEve + seconds)
            #expect(core.current.records.count == count)
        }
    }

    @Test func aStoppedVolumeGetsNoSnapshots() async throws {
        let core = try SnapshotVolumes(.stopped)
        try await ScheduledSnapshots().take(
            try schedule("1h"), core.current.volume, place: 0, core, now: christmasEve)
        #expect(core.current.records.isEmpty)
    }

    @Test(arguments: [60.0, 1_000.0])
    func aStartedVolumeHasTimeToCatchUp(secondsAgo: Double) async throws {
        let core = try SnapshotVolumes(.stopped)
        var schedules = SnapshotSchedules()
        schedules.all = [try schedule("1h")]
        schedules.all[0].sinceMs = 0
        let task = try schedules.task(for: core.current.volume, now: .now)
        let scheduler = ScheduledSnapshots()
        scheduler.recentlyStopped(among: [core.current.volume], now: Date.now - secondsAgo)
        core.change {
            $0.head.tasks = [SnapshotSchedules.kind: task]
            $0.head.state = .started
        }
        let findings = try await scheduler.healthCheck.examine(core)
        #expect(findings.isEmpty == (secondsAgo < ScheduleHealth.gracePeriod))
    }

    @Test func missedSnapshotsAreFound() throws {
        let volume = try SnapshotVolumes().current.volume
        let schedule = try schedule("1h")
        func finding(_ taken: [String], _ minutes: Double) -> String? {
            ScheduleHealth.finding(
                of: schedule, volume, taken, now: christmasEve + minutes * 60)?.code
        }
        let (before, due) = ("s_GMT_2026_12_23_23_00_00", "s_GMT_2026_12_24_00_00_00")
        #expect(finding([before], 14) == nil)
        #expect(finding([before], 16) == "SNAPSHOT_MISSED")
        #expect(finding([due, "s2_GMT_2026_12_24_01_00_00"], 70) == nil)
        #expect(finding(["s_GMT_2026_12_24_01_00_00"], 70) == nil)
        #expect(finding(["z_GMT_2026_12_24_01_00_00"], 70) == "SNAPSHOT_MISSED")
    }

    @Test func schedulesAreStoredWithTheVolume() async throws {
        let core = try SnapshotVolumes()
        var schedules = SnapshotSchedules()
        schedules.all = [try schedule("1w", at: "03:05", keep: 4)]
        let task = try schedules.task(for: core.current.volume, now: christmasEve)
        core.change { $0.head.tasks = [SnapshotSchedules.kind: task] }
        let shape = SnapshotSchedules(of: core.current.volume).all[0]
            .shape(of: core.current.volume, now: christmasEve)
        #expect([shape.every, shape.at, shape.next] == ["1w", "03:05", "2026-12-27T03:05:00Z"])
        await #expect(throws: GD2Error.self) {
            _ = try await ScheduleChange.deleting("other", of: "gv0", core)
        }
        #expect(try await ScheduleChange.deleting("s", of: "gv0", core).schedules.all.isEmpty)
    }

    @Test func damagedSchedulesAreDiscardedOnlyOnRequest() async throws {
        let core = try SnapshotVolumes()
        let spec = SnapSchedule(volume: "gv0", name: "s", every: "1h", keep: 1)
        _ = try await ScheduleChange.setting(spec, core)
        core.change {
            let task = VolumeTask(id: "1", command: "{", startedMs: 0, for: $0.topology)
            $0.head.tasks = [SnapshotSchedules.kind: task]
        }
        await #expect(throws: GD2Error.self) { _ = try await ScheduleChange.setting(spec, core) }
        let error = await #expect(throws: GD2Error.self) {
            _ = try await ScheduleChange.deleting("s", of: "gv0", core)
        }
        #expect(error?.code == .conflict)
        #expect(try await ScheduleChange.deleting("all", of: "gv0", core).schedules.all.isEmpty)
        #expect(throws: GD2Error.self) { try Snapshot.name("all") }
    }
}
