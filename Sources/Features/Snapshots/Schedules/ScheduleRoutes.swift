import Feature
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI
import SnapshotsAPI

enum ScheduleRoutes {
    private static let path = "/v1/snapshot-schedules"

    static let all: [FeatureRoute] = [
        .get("SnapshotScheduleList", path) { call, core in
            let volume = call.query["volume"] ?? ""
            let volumes =
                volume.isEmpty ? try await core.volumes() : [try await core.volume(volume)]
            return volumes.flatMap { volume in
                Schedules(of: volume).all.map { $0.shape(of: volume, now: .now) }
            }
        }.taking(.text("volume")),
        set, delete,
    ]

    private static let set = FeatureRoute.post(
        "SnapshotScheduleSet", path, absent: SnapSchedule(volume: "", name: "", every: "", keep: 0),
        plan: { body, call, core in
            let change = try await ScheduleChange(body, core)
            return change.plan(.set, "would be taken every \(change.shape?.every ?? "")")
        },
        answer: { body, call, core in
            let change = try await ScheduleChange(body, core)
            try await change.carryOut(core, for: call)
            return change.shape
        })

    private static let delete: FeatureRoute = {
        var route = FeatureRoute.delete(
            "SnapshotScheduleDelete", "\(path)/{volume}/{schedule}",
            plan: { call, core in
                let change = try await ScheduleChange(
                    deleting: call.parameters["schedule"] ?? "", of: call.volume, core)
                return change.plan(.delete, "would no longer be taken by themselves")
            }
        ) { call, core in
            try await ScheduleChange(
                deleting: call.parameters["schedule"] ?? "", of: call.volume, core
            ).carryOut(core, for: call)
        }
        route.saysNoContent = true
        return route
    }()
}

/// A change of a volume's schedules.
struct ScheduleChange {
    let volume: Volume
    private let name: VolumeName
    private var schedules: Schedules

    /// A schedule that has the name already is replaced.
    init(_ wish: SnapSchedule, _ core: any VolumeCore) async throws(GD2Error) {
        volume = try await core.startedVolume(wish.volume)
        let schedule = try Schedule(wish, now: .now)
        name = schedule.name
        schedules = Schedules(of: volume)
        schedules.all.removeAll { $0.name == schedule.name }
        schedules.all.append(schedule)
        let kept = schedules.all.map(\.keep).reduce(0, +)
        guard kept <= SnapshotCreation.perVolumeMax else {
            throw GD2Error(
                .invalid,
                "the schedules of volume \(volume.name) would keep \(kept) snapshots, and a volume "
                    + "can have \(SnapshotCreation.perVolumeMax): keep fewer")
        }
        for other in try await core.volumes() where other.id != volume.id {
            guard Schedules(of: other).all.contains(where: { $0.name == schedule.name })
            else { continue }
            throw GD2Error(
                .conflict,
                "volume \(other.name) has a schedule \(schedule.name), and its snapshots would "
                    + "have the same names: use another name")
        }
        // Else the first snapshot would fail, and nobody be there to see it.
        _ = try await core.offers(of: volume, or: "volume \(volume.name) can have no snapshots")
    }

    init(
        deleting name: String, of volume: String, _ core: any VolumeCore
    ) async throws(GD2Error) {
        self.volume = try await core.startedVolume(volume)
        self.name = try Snapshot.name(name, of: "schedule")
        schedules = Schedules(of: self.volume)
        guard schedules.all.contains(where: { "\($0.name)" == name }) else {
            throw GD2Error(
                .notFound,
                "volume \(self.volume.name) has no schedule \(name): glustercli snapshot schedule "
                    + "list \(self.volume.name)")
        }
        schedules.all.removeAll { "\($0.name)" == name }
    }

    /// Nil after a deletion.
    var shape: SnapSchedule? {
        schedules.all.first { $0.name == name }?.shape(of: volume, now: .now)
    }

    func plan(_ kind: PendingChange.Action, _ what: String) -> DryRunInfo {
        DryRunInfo(changes: [
            PendingChange(
                kind, "volume/\(volume.name)/snapshot-schedules/\(name)",
                "snapshots \(name) of volume \(volume.name) \(what)")
        ])
    }

    func carryOut(_ core: any VolumeCore, for call: RouteCall) async throws(GD2Error) {
        let task = try schedules.task(for: volume, now: .now)
        try await core.setTask(task, for: Schedules.kind, of: volume, for: call)
    }
}
