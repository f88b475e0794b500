import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

enum ScheduleRoutes {
    static let all: [FeatureRoute] = [
        API.snapshotScheduleList.read { call, core in
            let volume = call.query["volume"] ?? ""
            let volumes =
                volume.isEmpty ? try await core.volumes() : [try await core.volume(volume)]
            if !volume.isEmpty { _ = try SnapshotSchedules(intactIn: volumes[0]) }
            return volumes.flatMap { volume in
                SnapshotSchedules(of: volume).all.map { $0.shape(of: volume, now: .now) }
            }
        },
        set, delete,
    ]

    private static let set = API.snapshotScheduleSet.change(
        plan: { body, _, core in
            let (change, schedule) = try await ScheduleChange.setting(body, core)
            var plan = change.plan(.set, "would take a snapshot every \(schedule.every)")
            let expiring = try await losses(under: schedule, of: change.volume, core)
            plan.changes += expiring
            return plan
        },
        answer: { body, call, core in
            let (change, schedule) = try await ScheduleChange.setting(body, core)
            try await change.execute(core, for: call)
            return schedule.shape(of: change.volume, now: .now)
        })

    private static let delete = API.snapshotScheduleDelete.change(
        plan: { call, core in
            try await deletion(call, core).plan(.delete, "would be deleted")
        },
        answer: { call, core in try await deletion(call, core).execute(core, for: call) })

    /// Returns the snapshots that the schedule's next run would delete, or none if the schedule
    /// that it replaces would delete them too.
    private static func losses(
        under schedule: SnapshotSchedule, of volume: Volume, _ core: any VolumeCore
    ) async throws -> [PendingChange] {
        let current = SnapshotSchedules(of: volume).all.first { $0.name == schedule.name }
        if let current, current.keep <= schedule.keep { return [] }
        let spec = SnapCreateReq(
            volume: "\(volume.id)", name: "\(schedule.name)", hasTimestamp: true,
            keep: schedule.keep)
        guard let rotation = try SnapshotRotation(spec, of: volume, core) else { return [] }
        return try await rotation.old(beside: schedule.name).map { name, _ in
            PendingChange.loss(
                of: "snapshot/\(name)",
                "snapshot \(name) of volume \(volume.name) would be deleted at the next run")
        }
    }

    private static func deletion(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> ScheduleChange
    {
        try await .deleting(call.parameters["schedule"] ?? "", of: call.volume, core)
    }
}

/// A change of a volume's schedules.
struct ScheduleChange {
    let volume: Volume
    /// Nil if the change affects all schedules.
    let name: VolumeName?
    /// The volume's schedules after the change.
    let schedules: SnapshotSchedules

    /// Replaces any existing schedule with the same name.
    static func setting(_ spec: SnapSchedule, _ core: any VolumeCore) async throws(GD2Error)
        -> (change: ScheduleChange, schedule: SnapshotSchedule)
    {
        let volume = try await core.startedVolume(spec.volume)
        let schedule = try SnapshotSchedule(spec, now: .now)
        if schedule.timeZone != nil { try await core.require(ScheduleZone.gate) }
        var schedules = try SnapshotSchedules(intactIn: volume)
        schedules.all.removeAll { $0.name == schedule.name }
        schedules.all.append(schedule)
        let kept = schedules.all.map(\.keep).reduce(0, +)
        guard kept <= SnapshotCreation.perVolumeMax else {
            throw GD2Error(
                .invalid,
                "the schedules of volume \(volume.name) would keep \(kept) snapshots, but the "
                    + "limit per volume is \(SnapshotCreation.perVolumeMax); lower --keep"
            )
        }
        for other in try await core.volumes() where other.id != volume.id {
            guard SnapshotSchedules(of: other).all.contains(where: { $0.name == schedule.name })
            else { continue }
            throw GD2Error(
                .conflict,
                "volume \(other.name) already has a schedule named \(schedule.name); "
                    + "choose a name that no other volume uses, "
                    + "because snapshots are named after their schedule"
            )
        }
        // Check now, because otherwise the first snapshot would fail unattended.
        _ = try await core.copyOffers(
            of: volume, or: "cannot schedule snapshots of volume \(volume.name)")
        return (ScheduleChange(volume: volume, name: schedule.name, schedules: schedules), schedule)
    }

    static func deleting(_ name: String, of volume: String, _ core: any VolumeCore)
        async throws(GD2Error) -> ScheduleChange
    {
        let volume = try await core.startedVolume(volume)
        // The name is reserved, so no schedule has it.
        if name == "all" {
            return ScheduleChange(volume: volume, name: nil, schedules: SnapshotSchedules())
        }
        let valid = try Snapshot.name(name, of: "schedule")
        var schedules = try SnapshotSchedules(intactIn: volume)
        guard schedules.all.contains(where: { "\($0.name)" == name }) else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) has no schedule \(name); see glustercli snapshot schedule "
                    + "list \(volume.name)"
            )
        }
        schedules.all.removeAll { "\($0.name)" == name }
        return ScheduleChange(volume: volume, name: valid, schedules: schedules)
    }

    func plan(_ kind: PendingChange.Action, _ what: String) -> DryRunInfo {
        let subject = name.map { "schedule \($0)" } ?? "all schedules"
        return DryRunInfo(changes: [
            PendingChange(
                kind, "volume/\(volume.name)/snapshot-schedules/\(name?.description ?? "all")",
                "\(subject) of volume \(volume.name) \(what)")
        ])
    }

    func execute(_ core: any VolumeCore, for call: RouteCall) async throws(GD2Error) {
        let task = try schedules.task(for: volume, now: .now)
        try await core.setTask(task, for: SnapshotSchedules.kind, of: volume, events: [], for: call)
    }
}
