import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel

/// A schedule for periodic snapshots. Its intervals (turns) start at the same times on all nodes.
struct SnapshotSchedule: Hashable, Sendable, Codable {
    private static let day = 24 * 60
    private static let longest = 366 * day
    /// 1970-01-04 was a Sunday.
    private static let firstSunday = 3 * day

    var name: VolumeName
    /// The interval between snapshots.
    var minutes: Int
    /// Minutes from midnight to the day's first snapshot.
    var offset: Int
    var keep: Int
    /// Intervals that started before this time get no snapshot.
    var sinceMs: Int64

    init(_ spec: SnapSchedule, now: Date) throws(GD2Error) {
        name = try Snapshot.name(spec.name, of: "schedule")
        minutes = try Self.minutes(spec.every)
        offset = try spec.at.map { text throws(GD2Error) in try Self.offset(text) } ?? 0
        guard offset < minutes else {
            throw GD2Error(
                .invalid,
                "invalid --at \(spec.at ?? ""): --at is the time of the day's first snapshot, "
                    + "so with --every \(spec.every) it must be before \(Self.clock(minutes))")
        }
        guard (1...SnapshotCreation.perVolumeMax).contains(spec.keep) else {
            throw GD2Error(
                .invalid,
                "invalid --keep \(spec.keep): expected a number from 1 to "
                    + "\(SnapshotCreation.perVolumeMax)"
            )
        }
        keep = spec.keep
        sinceMs = Int64(now.timeIntervalSince1970 * 1_000)
    }

    /// Returns the start of the interval that contains `date`.
    func turn(at date: Date) -> Date {
        let shift = offset + (minutes.isMultiple(of: 7 * Self.day) ? Self.firstSunday : 0)
        let minute = Int(date.timeIntervalSince1970) / 60 - shift
        return Date(timeIntervalSince1970: Double((minute / minutes * minutes + shift) * 60))
    }

    func next(after date: Date) -> Date { turn(at: date) + Double(minutes * 60) }

    /// Whether a snapshot is due for the interval that starts at `turn`.
    func covers(_ turn: Date) -> Bool { turn.timeIntervalSince1970 * 1_000 >= Double(sinceMs) }

    /// Returns the name of an interval's snapshot.
    func snapshot(of turn: Date) -> String { "\(name)\(SnapshotCreation.suffix(turn))" }

    func shape(of volume: Volume, now: Date) -> SnapSchedule {
        var shape = SnapSchedule(
            volume: "\(volume.name)", name: "\(name)", every: every, at: Self.clock(offset),
            keep: keep)
        shape.next = next(after: now).formatted(.iso8601)
        return shape
    }

    // MARK: Text

    private static let units = ["w": 7 * day, "d": day, "h": 60, "m": 1]
    private static let keywords = ["hourly": 60, "daily": day, "weekly": 7 * day]

    var every: String {
        let unit = Self.units.sorted { $0.value > $1.value }
            .first { minutes.isMultiple(of: $0.value) }
        return unit.map { "\(minutes / $0.value)\($0.key)" } ?? "\(minutes)m"
    }

    /// Parses an interval such as `15m`, `6 hours`, `1D` or `weekly`.
    private static func minutes(_ text: String) throws(GD2Error) -> Int {
        let normalized = text.lowercased().filter { !$0.isWhitespace }
        let number = normalized.prefix { $0.isASCII && $0.isNumber }
        let names = ["", "in", "ins", "inute", "inutes", "our", "ours", "ay", "ays", "eek", "eeks"]
        let unit = normalized.dropFirst(number.count)
        var minutes = keywords[normalized]
        if let count = Int(number), let first = unit.first, let length = units[String(first)],
            names.contains(String(unit.dropFirst()))
        {
            let (product, isOver) = count.multipliedReportingOverflow(by: length)
            minutes = isOver ? nil : product
        }
        guard let minutes, (1...longest).contains(minutes),
            day.isMultiple(of: minutes) || minutes.isMultiple(of: day)
        else {
            throw GD2Error(
                .invalid,
                "invalid interval \"\(text.prefix(100))\": expected an interval that divides "
                    + "evenly into 24 hours (such as 15m, 1h or 6h), "
                    + "or a whole number of days (1d) or weeks (1w)"
            )
        }
        return minutes
    }

    private static func offset(_ text: String) throws(GD2Error) -> Int {
        let parts = text.filter { !$0.isWhitespace }.split(
            separator: ":", omittingEmptySubsequences: false)
        guard parts.count == 2, parts.allSatisfy({ (1...2).contains($0.count) }),
            let hour = Int(parts[0]), let minute = Int(parts[1]), (0..<24).contains(hour),
            (0..<60).contains(minute)
        else {
            throw GD2Error(
                .invalid, "invalid time of day \"\(text.prefix(100))\": expected HH:MM, in UTC")
        }
        return hour * 60 + minute
    }

    private static func clock(_ minutes: Int) -> String {
        let parts = [minutes / 60, minutes % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
        return parts.joined(separator: ":")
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
