import CLIClient
import ClusterFormat
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

extension ApplyPlanner {
    /// `volume` is nil for the store.
    static func backupObject(_ volume: String?, _ target: String) -> String {
        volume.map { "backup-schedule/\($0):\(target)" } ?? "store-backup/\(target)"
    }

    func planBackups() {
        for target in file.backupTargets {
            visit("backup-target/\(target.name.lowercased())", at: ["backup-targets", target.name])
            {
                try planTarget(target)
            }
        }
        planBackups(file.storeBackups, of: nil, at: "store-backups")
    }

    func planSchedules(of volume: ClusterFile.Volume) {
        for snapshot in volume.snapshots {
            visit("snapshot-schedule/\(snapshot.name)", at: ["snapshots", snapshot.name]) {
                try planSnapshot(snapshot, of: volume.name)
            }
        }
        planBackups(volume.backups, of: volume.name, at: "backups")
    }

    private func planTarget(_ target: ClusterFile.BackupTarget) throws {
        let name = target.name.lowercased()
        let members: [String]? = try target.nodes?.map { try nodes.resolve($0) }
        let needs: [ApplyStep.Effect] = (members ?? []).map { ApplyStep.Effect.node($0) }
        if let old = live.targets.first(where: { $0.name == name }) {
            requireSame("url", target.url, old.url, otherwise: "give the new target another name")
            var changed = ChangedKeys()
            changed.compareLists("nodes", members?.sorted(), old.nodes.sorted())
            guard !changed.isEmpty else { return }
            var options = BackupTargetOptions()
            options.nodes = members
            return add(
                .target, .set, "change backup target \(name): \(changed)",
                try API.backupTargetEdit(name, body: options), needs: needs)
        }
        guard let credentials = secret("credentials-file", target.credentialsFile, isRequired: true)
        else { return }
        var options = try BackupTargetOptions(credentials: credentials.text)
        options.secrets?.sshKey = secret("ssh-key-file", target.sshKeyFile)?.text
        options.caCertificates = secret("ca-file", target.caFile)?.text
        options.nodes = members
        var body = BackupTargetAddReq(name: name, url: target.url, options: options)
        body.allowRootDir = target.allowRootDir
        add(
            .target, .create, "create backup target \(name)", API.backupTargetAdd(body: body),
            needs: needs, provides: [.target(name)])
    }

    private func planSnapshot(_ snapshot: ClusterFile.Snapshot, of volume: String) throws {
        let old = live.snapshots.first { $0.name == snapshot.name }
        if let old, old.volume != volume {
            throw GD2Error(
                .invalid, "volume \(old.volume) has a schedule with this name; choose another")
        }
        var body = SnapSchedule(
            volume: volume, name: snapshot.name, every: snapshot.every, at: snapshot.at ?? old?.at,
            keep: snapshot.keep)
        body.timeZone = snapshot.timeZone ?? old?.timeZone
        let subject = "snapshots \(snapshot.name) of volume \(volume)"
        var text = "schedule \(subject) (every \(snapshot.every), keep \(snapshot.keep))"
        if let old {
            var changed = ChangedKeys()
            changed.compare("every", Self.interval(snapshot.every), old.every)
            changed.compare("at", Self.time(snapshot.at), Self.time(old.at))
            changed.compare("time-zone", snapshot.timeZone, old.timeZone ?? "UTC")
            changed.compare("keep", snapshot.keep, old.keep)
            guard !changed.isEmpty else { return }
            text = "change \(subject): \(changed)"
        }
        try requireStarted(volume)
        add(
            .schedule, old == nil ? .create : .set, text, API.snapshotScheduleSet(body: body),
            needs: [.started(volume)])
    }

    private func planBackups(_ backups: [ClusterFile.Backup], of volume: String?, at key: String) {
        for backup in backups {
            let target = backup.target.lowercased()
            visit(Self.backupObject(volume, target), at: [key, backup.target]) {
                let names: [String] = live.targets.map(\.name) + file.backupTargets.map(\.name)
                guard Self.lowercased(names).contains(target) else {
                    return reject("target \(target) does not exist; add it under backup-targets")
                }
                planBackup(backup, of: volume, to: target)
            }
        }
    }

    private func planBackup(_ backup: ClusterFile.Backup, of volume: String?, to target: String) {
        let old = live.backups.first { $0.volume == volume && $0.target == target }?.schedule
        // The request replaces the whole schedule.
        var new = BackupSchedule(every: backup.every)
        new.at = backup.at ?? old?.at
        new.timeZone = backup.timeZone ?? old?.timeZone
        new.drillEvery = backup.drillEvery ?? old?.drillEvery
        new.limit = backup.limitBytes ?? old?.limit
        new.keep = old?.keep
        if let given = backup.keep {
            var keep = BackupRetention()
            (keep.last, keep.hourly, keep.daily) = (given.last, given.hourly, given.daily)
            (keep.weekly, keep.monthly, keep.yearly) = (given.weekly, given.monthly, given.yearly)
            new.keep = keep
        }
        let owner: String = volume.map { "volume \($0)" } ?? "the store"
        var text = "schedule backups of \(owner) to \(target) (every \(backup.every))"
        if let old {
            var changed = ChangedKeys()
            changed.compare("every", Self.interval(new.every), old.every)
            changed.compare("at", Self.time(new.at), Self.time(old.at))
            changed.compare("time-zone", new.timeZone, old.timeZone ?? "UTC")
            changed.compare("drill-every", Self.interval(new.drillEvery), old.drillEvery)
            changed.compare("limit", new.limit, old.limit)
            changed.compareLists("keep", Self.rules(of: new), Self.rules(of: old))
            guard !changed.isEmpty else { return }
            text = "change backups of \(owner) to \(target): \(changed)"
        }
        var body = BackupScheduleReq(schedule: new)
        body.target = target
        body.volume = volume
        var needs: [ApplyStep.Effect] = [.target(target)]
        if let volume { needs += [.volume(volume), .started(volume)] } else { body.store = true }
        var risks: [PendingChange] = []
        if volume == nil, old == nil {
            risks = [risk("anyone who can read target \(target) would have the cluster's secrets")]
        }
        add(
            .schedule, old == nil ? .create : .set, text, API.backupScheduleSet(body: body),
            needs: needs, risks: risks)
    }

    private static func rules(of schedule: BackupSchedule) -> [String] {
        schedule.keep?.counts.map { "\($0.period) \($0.count)" } ?? []
    }

    private static func interval(_ text: String?) -> String? {
        guard let text else { return nil }
        return (try? Recurrence(every: text, at: nil))?.every ?? text
    }

    private static func time(_ text: String?) -> String? {
        guard let text else { return nil }
        return (try? Recurrence(every: "1d", at: text))?.at ?? text
    }
}
