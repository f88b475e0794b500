import Feature
import FeatureAPI
import FeatureModel
import GD2Error
import GlusterModel
import RESTAPI

enum BackupTargetRoutes {
    static let all: [FeatureRoute] = [list, add, edit, remove, backups, restore, prune]

    private static let list = API.backupTargetList.read { _, core in
        let peers = try await core.allPeers()
        return try await BackupRoutes.current(core).targets.values.sorted { $0.name < $1.name }
            .map { $0.limited(to: peers).info(core) }
    }

    private static let add = API.backupTargetAdd.change(
        plan: { body, _, core in
            var change = try await BackupTargetChange(adding: body, core)
            try await change.open(isDryRun: true)
            return change.plan
        },
        answer: { body, _, core in
            var change = try await BackupTargetChange(adding: body, core)
            try await change.open(isDryRun: false)
            return try await change.store()
        })

    private static let edit = API.backupTargetEdit.change(
        plan: { body, call, core in
            var change = try await BackupTargetChange(editing: call.target, body, core)
            try await change.open(isDryRun: true)
            return change.plan
        },
        answer: { body, call, core in
            var change = try await BackupTargetChange(editing: call.target, body, core)
            try await change.open(isDryRun: false)
            return try await change.store()
        })

    private static let remove = API.backupTargetRemove.change(
        plan: { call, core in
            let name = try await removable(call, BackupRecords(core), core)
            let text = "backup target \(name) would be removed; its backups would be kept"
            return DryRunInfo(changes: [PendingChange(.delete, "backup-target/\(name)", text)])
        },
        answer: { call, core in
            try await BackupRecords.update(core) { records in
                let name = try await removable(call, records, core)
                records.targets[name] = nil
                records.remove { $0.target == name }
            }
        })

    private static let backups = API.backupList.read { call, core in
        let target = try await BackupRoutes.current(core).target(call.target)
        let volume = try await BackupRestoration.find(call.query["volume"], core)
        return try await BackupNodes(target: target, core: core)
            .list(host: call.query["volume"], of: volume).map { $0.info(in: target) }
    }

    private static let restore = API.backupRestore.change(
        plan: { try await BackupRestoration($0, from: $1.target, $2).plan() },
        answer: { body, call, core in
            var restoration = try await BackupRestoration(body, from: call.target, core)
            return try await restoration.start(for: call)
        })

    private static let prune = API.backupPrune.change(
        plan: { call, core in
            let (run, notes) = try await pruning(call, core)
            let text =
                "expired backups in target \(run.target) would be deleted"
            let change = PendingChange(.delete, "backup-target/\(run.target)", text)
            var records = try await BackupRecords(core)
            try await confirmDrop(call, in: &records, core)
            let expiry = BackupExpiry(target: try records.target(run.target), core: core)
            let policies = try await records.policies(of: run.target, core)
            let losses = await expiry.losses(under: policies)
            return DryRunInfo(changes: [change] + losses, notes: notes)
        },
        answer: { call, core in
            let (run, notes) = try await pruning(call, core)
            let job = try await BackupRecords.update(core) { records in
                try await confirmDrop(call, in: &records, core)
                return try await records.begin(run, of: nil, core, for: call, now: .unixSeconds)
            }
            return BackupJobInfo(job: job, notes: notes)
        })

    private static func confirmDrop(
        _ call: RouteCall, in records: inout BackupRecords, _ core: any VolumeCore
    ) async throws(GD2Error) {
        guard let name = call.query["confirm-drop"] else { return }
        let volume = try await core.volume(name)
        let target = try records.target(call.target).name
        let key = records[volume.id, target].key
        guard records.plans[key] != nil else {
            throw GD2Error(
                .notFound,
                "volume \(volume.name) is not backed up to \(target); see glustercli backup status")
        }
        records.plans[key]?.confirmDrop()
    }

    private static func pruning(_ call: RouteCall, _ core: any VolumeCore) async throws(GD2Error)
        -> (BackupRun, notes: [String])
    {
        let records = try await BackupRecords(core)
        var run = BackupRun(pruning: try records.target(call.target))
        run.isThorough = true
        try records.requireCapacity(for: run)
        let isHeld = records.plans.values.contains {
            $0.target == run.target
                && ($0.drillFailure != nil || records.targets[run.target]?.damage != nil)
        }
        return (
            run,
            isHeld
                ? ["expired backups are kept for volumes whose last drill (test restore) failed"]
                : []
        )
    }

    private static func removable(
        _ call: RouteCall, _ records: BackupRecords, _ core: any VolumeCore
    ) async throws(GD2Error) -> String {
        let name = try records.target(call.target).name
        let refusal = "cannot remove target \(name)"
        if let run = records.runs.values.first(where: { $0.target == name }) {
            throw GD2Error(
                .conflict,
                "\(refusal): a \(run.operation) is running; wait for it to finish, or run "
                    + "glustercli job cancel \(run.job)")
        }
        for (plan, volume) in try await records.existingPlans(core)
        where plan.target == name && plan.schedule != nil {
            throw GD2Error(
                .conflict,
                "\(refusal): it is used by the backup schedule for \(volume.backupSubject); "
                    + "run glustercli backup schedule delete "
                    + "\(volume?.name.description ?? "--store") --target \(name)")
        }
        return name
    }
}

extension RouteCall {
    var target: String { parameters["name"] ?? "" }
}

extension BackupReport.Entry {
    func info(in target: BackupTarget) -> BackupInfo {
        var info = BackupInfo(
            id: String(id.prefix(8)), target: target.name, origin: tags["origin"] ?? "",
            time: seconds.utcText, complete: receipt != nil,
            fromSnapshot: tags["source"] == "snapshot")
        info.volume = host == BackupReport.storeHost ? nil : host
        info.doubts = doubts
        info.files = tags["files"].flatMap { Int64($0) }
        (info.size, info.added) = (
            tags["size"].flatMap { UInt64($0) }, tags["added"].flatMap { UInt64($0) }
        )
        return info
    }
}
