import FeatureAPI
import FeatureModel
import Formats
import FoundationEssentials
import GD2Error
import GlusterModel

/// A schedule for periodic snapshots. Its intervals (turns) start at the same times on all nodes.
struct SnapshotSchedule: Hashable, Sendable, Codable {
    var name: VolumeName
    /// The interval between snapshots.
    var minutes: Int
    /// Minutes from midnight to the day's first snapshot.
    var offset: Int
    var keep: Int
    /// Intervals that started before this time get no snapshot.
    var sinceMs: Int64
    /// Both are nil for UTC. See ``ScheduleZone``.
    var timeZone: String?
    var zoneRule: String?

    init(_ spec: SnapSchedule, now: Date) throws(GD2Error) {
        name = try Snapshot.name(spec.name, of: "schedule")
        let parsed = try Self.parse(spec)
        minutes = parsed.minutes
        offset = parsed.offsetMinutes
        guard (1...SnapshotCreation.perVolumeMax).contains(spec.keep) else {
            throw GD2Error(
                .invalid,
                "invalid --keep \(spec.keep): expected a number from 1 to "
                    + "\(SnapshotCreation.perVolumeMax)"
            )
        }
        keep = spec.keep
        let zone = try ScheduleZone.validated(spec.timeZone)
        timeZone = zone?.name
        zoneRule = zone?.rule
        sinceMs = Int64(now.timeIntervalSince1970 * 1_000)
    }

    /// Returns the start of the interval that contains `date`.
    func turn(at date: Date) -> Date {
        Date(timeIntervalSince1970: Double(bounds(at: date).start))
    }

    func next(after date: Date) -> Date {
        Date(timeIntervalSince1970: Double(bounds(at: date).end))
    }

    /// Whether a snapshot is due for the interval that starts at `turn`.
    func covers(_ turn: Date) -> Bool { turn.timeIntervalSince1970 * 1_000 >= Double(sinceMs) }

    /// Returns the name of an interval's snapshot.
    func snapshot(of turn: Date) -> String { "\(name)\(SnapshotCreation.suffix(turn))" }

    func shape(of volume: Volume, now: Date) -> SnapSchedule {
        var shape = SnapSchedule(
            volume: "\(volume.name)", name: "\(name)", every: every, at: recurrence.at,
            keep: keep)
        shape.next = next(after: now).formatted(.iso8601)
        shape.timeZone = timeZone
        return shape
    }

    var every: String { recurrence.every }

    private var recurrence: Recurrence { Recurrence(minutes: minutes, offsetMinutes: offset) }

    private func bounds(at date: Date) -> (start: Int64, end: Int64) {
        let zone = ScheduleZone.rules(timeZone, storedRule: zoneRule)
        return recurrence.turn(containing: Int64(date.timeIntervalSince1970), in: zone)
    }

    private static func parse(_ spec: SnapSchedule) throws(GD2Error) -> Recurrence {
        do { return try Recurrence(every: spec.every, at: spec.at) } catch {
            throw GD2Error(.invalid, error.message)
        }
    }
}

/// A volume's schedules. They are stored in the volume's record, which all nodes cache.
struct SnapshotSchedules: Hashable, Sendable, Codable {
    static let kind = "snapshot-schedules"
    var all: [SnapshotSchedule] = []

    init(of volume: Volume) {
        guard let text = volume.head.tasks?[Self.kind]?.command else { return }
        self =
            (try? JSONDecoder().decode(SnapshotSchedules.self, from: Data(text.utf8)))
            ?? SnapshotSchedules()
    }

    init() {}

    /// Throws if the record is damaged, so that a change does not overwrite it.
    init(intactIn volume: Volume) throws(GD2Error) {
        guard !Self.areDamaged(in: volume) else {
            throw GD2Error(
                .conflict,
                "cannot read the snapshot schedules of volume \(volume.name): their record is "
                    + "damaged; to discard them, run \(Self.discardCommand(for: volume))")
        }
        self.init(of: volume)
    }

    static func discardCommand(for volume: Volume) -> String {
        "glustercli snapshot schedule delete all \(volume.name)"
    }

    /// True if the record cannot be decoded, in which case no schedule of the volume runs.
    static func areDamaged(in volume: Volume) -> Bool {
        guard let text = volume.head.tasks?[kind]?.command else { return false }
        return (try? JSONDecoder().decode(SnapshotSchedules.self, from: Data(text.utf8))) == nil
    }

    func task(for volume: Volume, now: Date) throws(GD2Error) -> VolumeTask {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        do {
            let nowMs = Int64(now.timeIntervalSince1970 * 1_000)
            var task = VolumeTask(
                id: "\(nowMs)", command: String(decoding: try encoder.encode(self), as: UTF8.self),
                startedMs: nowMs, for: volume.topology)
            task.isStopped = all.isEmpty
            return task
        } catch { throw GD2Error(.internal, "cannot encode the snapshot schedules: \(error)") }
    }
}
