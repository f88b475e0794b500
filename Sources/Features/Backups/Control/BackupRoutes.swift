import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI
import StoreSchema

/// The routes for the backups of a volume or of the store.
enum BackupRoutes {
    static let all: [FeatureRoute] = [
        API.backupStatusList.read { _, core in try await statuses(core) },
        API.volumeBackupStatus.read { call, core in
            let name = try await core.volume(call.volume).name.description
            return try await statuses(core).filter { $0.volume == name }
        },
        list, schedule, unschedule,
        starting(API.volumeBackupCreate, .backup), starting(API.volumeBackupDrill, .drill),
        starting(API.storeBackupCreate, .backup), starting(API.storeBackupDrill, .drill),
    ]

    static func current(_ core: any VolumeCore) async throws(GD2Error) -> BackupRecords {
        try await core.require(.backups)
        return try await BackupRecords(core)
    }

    /// Until the gate opens, there are no backups.
    static func isAvailable(_ core: any VolumeCore, gate: FeatureGate = .backups)
        async throws(GD2Error) -> Bool
    {
        do { try await core.require(gate) } catch {
            guard error.code == .conflict else { throw error }
            return false
        }
        return true
    }

    static func requireOneSubject(_ volume: String?, store: Bool) throws(GD2Error) {
        guard (volume != nil) != store else {
            throw GD2Error(.invalid, "name a volume or pass --store, but not both")
        }
    }

    private static let list = API.volumeBackupList.read { call, core in
        let (volume, records) = (try await core.volume(call.volume), try await current(core))
        let used = records.plans.values.filter { $0.volume == volume.id }.map(\.target)
        let names = call.query["target"].map { [$0] } ?? used
        let lists = await names.gather { name -> [Result<[BackupInfo], GD2Error>] in
            do throws(GD2Error) {
                let target = try records.target(name)
                let entries = try await BackupNodes(target: target, core: core)
                    .list(host: nil, of: volume)
                return [.success(entries.map { $0.info(in: target) })]
            } catch { return [.failure(error)] }
        }
        return try lists.flatMap { try $0.get() }.sorted { ($0.time, $0.id) < ($1.time, $1.id) }
    }

    private static let schedule = API.backupScheduleSet.change(
        plan: { body, _, core in
            var records = try await BackupRecords(core)
            let old = records.plans
            let (plan, volume) = try await scheduling(body, &records, core)
            let before = old[plan.key]?.schedule
            let isHeld = before?.newerKeep != nil
            guard isHeld || before?.spec != plan.schedule?.spec else {
                return DryRunInfo(changes: [])
            }
            let text =
                "\(volume.backupSubject) would be backed up to \(plan.target) every "
                + (plan.schedule?.spec.every ?? "")
            var losses = plan.droppedRules(of: before).map {
                PendingChange.loss(of: "backup-retention/\(plan.target)", $0)
            }
            if isHeld || before?.spec.keep != plan.schedule?.spec.keep {
                let expiry = BackupExpiry(target: try records.target(plan.target), core: core)
                losses += await expiry.losses(after: plan, now: .unixSeconds)
            }
            return DryRunInfo(
                changes: [PendingChange(.set, object(volume), text)] + losses,
                notes: records.sharingNotes(for: plan) + plan.heldExpiryNotes)
        },
        answer: { body, _, core in
            try await BackupRecords.update(core) { records in
                let old = records.plans
                let (plan, volume) = try await scheduling(body, &records, core)
                var status = plan.status(of: volume, records, now: .unixSeconds)
                let notes =
                    records.sharingNotes(for: plan) + plan.droppedRules(of: old[plan.key]?.schedule)
                status.notes = notes.isEmpty ? nil : notes
                return status
            }
        })

    private static let unschedule = API.backupScheduleDelete.change(
        plan: { call, core in
            let (plan, volume) = try await unscheduling(call, BackupRecords(core), core)
            let text = "\(volume.backupSubject) would no longer be backed up to \(plan.target)"
            return DryRunInfo(changes: [PendingChange(.delete, object(volume), text)])
        },
        answer: { call, core in
            try await BackupRecords.update(core) { records in
                records.plans[try await unscheduling(call, records, core).0.key] = nil
            }
        })

    private static func starting<Path>(
        _ route: APIRoute<Path, BackupStartReq, BackupJobInfo>, _ operation: BackupRun.Operation
    ) -> FeatureRoute {
        route.change(
            plan: { body, call, core in
                let (run, volume, notes) = try await prepare(operation, body, call, core)
                let change = PendingChange(.start, object(volume), "a job would \(run.action)")
                let records = try await BackupRecords(core)
                let plan = records[run.volume, run.target]
                let expiry: [String] = operation == .backup ? plan.expiryNotes : []
                return DryRunInfo(changes: [change], notes: notes + expiry)
            },
            answer: { body, call, core in
                let (run, volume, notes) = try await prepare(operation, body, call, core)
                let job = try await BackupRecords.update(core) {
                    try await $0.begin(run, of: volume, core, for: call, now: .unixSeconds)
                }
                return BackupJobInfo(job: job, notes: notes)
            })
    }

    private static func prepare(
        _ operation: BackupRun.Operation, _ request: BackupStartReq, _ call: RouteCall,
        _ core: any VolumeCore
    ) async throws(GD2Error) -> (BackupRun, Volume?, notes: [String]) {
        let volume = try await subject(call.parameters["volume"], core)
        let records = try await BackupRecords(core)
        let target = try records.target(request.target, for: volume)
        let plan = records[volume?.id, target.name]
        var run = BackupRun(operation, plan, of: volume)
        run.limit = try BackupRun.valid(limit: request.limit) ?? run.limit
        run.isThorough = true
        if operation == .backup, request.full == true {
            try await core.require(.dependents)
            run.isFull = true
        }
        if operation == .backup, !call.isAdmin {
            guard records.plans[plan.key] != nil else {
                throw GD2Error(
                    .notAllowed,
                    "cannot \(run.action): the volume does not use that target; an admin must "
                        + "schedule its backups or create the first one")
            }
            run.isByOperator = true
        }
        try records.requireCapacity(for: run)
        do throws(GD2Error) {
            // Only a drill clears damage, and no backup is good before that.
            guard operation == .backup || plan.good != nil || target.damage != nil else {
                throw GD2Error(
                    .conflict, "there is no successful backup to test; run glustercli backup create"
                )
            }
            _ = try await BackupNodes(target: target, core: core).choose(near: volume)
            let notes = operation == .backup ? records.sharingNotes(for: plan) : []
            guard operation == .backup, let volume else { return (run, volume, notes) }
            return (run, volume, try await notes + sourceNotes(of: volume, core))
        } catch { throw GD2Error(error.code, "cannot \(run.action): \(error.message)") }
    }

    private static func sourceNotes(of volume: Volume, _ core: any VolumeCore)
        async throws(GD2Error) -> [String]
    {
        do { _ = try await core.copyOffers(of: volume, or: "") } catch {
            guard error.code == .invalid else { return [] }
            _ = try await core.startedVolume("\(volume.id)")
            return [
                "\(BackupStep.noSnapshots), so files that change "
                    + "during the backup may be inconsistent"
            ]
        }
        return []
    }

    private static func scheduling(
        _ request: BackupScheduleReq, _ records: inout BackupRecords, _ core: any VolumeCore
    ) async throws(GD2Error) -> (BackupPlan, Volume?) {
        try requireOneSubject(request.volume, store: request.store == true)
        let schedule = try BackupPlan.Schedule(request.schedule, now: .unixSeconds)
        if schedule.spec.timeZone != nil { try await core.require(ScheduleZone.gate) }
        let volume = try await subject(request.volume, core)
        var plan = records[volume?.id, try records.target(request.target, for: volume).name]
        plan.replaceSchedule(with: schedule, now: .unixSeconds)
        records.plans[plan.key] = plan
        return (plan, volume)
    }

    private static func unscheduling(
        _ call: RouteCall, _ records: BackupRecords, _ core: any VolumeCore
    ) async throws(GD2Error) -> (BackupPlan, Volume?) {
        try requireOneSubject(call.query["volume"], store: call.query["store"] == "true")
        let volume = try await subject(call.query["volume"], core)
        let target = try records.target(call.target)
        guard let plan = records.plans[records[volume?.id, target.name].key] else {
            throw GD2Error(
                .notFound,
                "\(volume.backupSubject) is not backed up to \(target.name); see glustercli "
                    + "backup status")
        }
        return (plan, volume)
    }

    private static func statuses(_ core: any VolumeCore) async throws(GD2Error) -> [BackupStatus] {
        guard try await isAvailable(core) else { return [] }
        let records = try await BackupRecords(core)
        return try await records.existingPlans(core).map {
            $0.status(of: $1, records, now: .unixSeconds)
        }.sorted { ($0.volume ?? "", $0.target) < ($1.volume ?? "", $1.target) }
    }

    private static func subject(_ name: String?, _ core: any VolumeCore) async throws(GD2Error)
        -> Volume?
    {
        guard let name else { return nil }
        let volume = try await core.volume(name)
        guard volume.head.snapshot == nil else {
            throw GD2Error(
                .invalid,
                "\(name) is a snapshot; specify the volume that the snapshot was taken from")
        }
        return volume
    }

    private static func object(_ volume: Volume?) -> String {
        volume.map { "volume/\($0.name)" } ?? "cluster"
    }
}

extension BackupRecords {
    /// The plans of the store and of the volumes that still exist.
    func existingPlans(_ core: any VolumeCore) async throws(GD2Error) -> [(BackupPlan, Volume?)] {
        guard !plans.isEmpty else { return [] }
        let volumes = Dictionary(try await core.volumes().map { ($0.id, $0) }) { $1 }
        return plans.values.sorted { $0.key < $1.key }.compactMap { plan in
            guard targets[plan.target] != nil else { return nil }
            guard let id = plan.volume else { return (plan, nil) }
            return volumes[id].map { (plan, $0) }
        }
    }

    /// A warning if the plan's target would hold both the store and volumes.
    func sharingNotes(for plan: BackupPlan) -> [String] {
        let isShared = plans.values.contains {
            $0.target == plan.target && ($0.volume == nil) != (plan.volume == nil)
        }
        guard isShared else { return [] }
        return [
            "target \(plan.target) holds backups of the configuration store as well as of "
                + "volumes, so anyone who can read the volume backups can also read the "
                + "cluster's secrets; back up the store to a separate target with a different "
                + "password"
        ]
    }

    /// Plans beyond the limit are ignored until the scheduler removes them.
    mutating func remove(plansWhere isObsolete: (BackupPlan) -> Bool) {
        for plan in plans.values.filter(isObsolete).prefix(BackupLimits.plansPerWrite) {
            plans[plan.key] = nil
        }
    }
}
