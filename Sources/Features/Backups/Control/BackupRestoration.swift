import Feature
import FeatureAPI
import FeatureModel
import FoundationEssentials
import GD2Error
import GlusterModel
import RESTAPI

/// A validated request to restore.
struct BackupRestoration {
    private var run: BackupRun
    private var notes: [String]
    /// The volume that receives the files, or the request that creates it. Neither for the store.
    private var volume: Volume?
    private var creation: VolCreateReq?
    private let core: any VolumeCore

    init(_ request: BackupRestoreReq, from name: String, _ core: any VolumeCore)
        async throws(GD2Error)
    {
        self.core = core
        let records = try await BackupRecords(core)
        let target = try records.target(name)
        try BackupRoutes.requireOneSubject(request.volume, store: request.store == true)
        let text = request.path ?? "/"
        guard request.path?.isEmpty != true else {
            throw GD2Error(.invalid, "--path must not be empty; omit it to restore all files")
        }
        guard let path = VolumePath("/" + text) else {
            throw GD2Error(
                .invalid,
                "invalid path \(String(text.prefix(200)).debugDescription): expected a path from "
                    + "the volume's root, shorter than 4,096 bytes and "
                    + "without \".\" or \"..\" components")
        }
        let (limit, moment) = (try BackupRun.valid(limit: request.limit), try Self.moment(request))
        let local = try await Self.find(request.volume, core)
        let entries = try await BackupNodes(target: target, core: core)
            .list(host: request.volume ?? BackupReport.storeHost, of: local)
        let own =
            request.volume == nil ? records[nil, target.name].good?.origin : local?.id.description
        let entry = try Self.choose(among: entries, request, until: moment, own: own, in: target)
        let subject = request.volume.map { "volume \($0)" } ?? "the store"
        run = BackupRun(
            .restore, target: target.name, volume: nil,
            action: "restore \(subject) from \(target.name)")
        (run.backup, run.limit) = (entry.id, limit)
        notes = ["using backup \(entry.id.prefix(8)) from \(entry.seconds.utcText)"]
        if request.id == nil { notes += Self.namesakeNotes(of: entry, among: entries) }
        if entry.receipt == nil {
            notes.append("the selected backup is incomplete: some files are missing")
        }
        do throws(GD2Error) {
            if let source = request.volume {
                try await chooseVolume(request.to ?? source, path, request, entry)
            } else if request.to != nil || request.path != nil || request.bricks != nil {
                throw GD2Error(
                    .invalid,
                    "--to, --path and --bricks apply only when restoring a "
                        + "volume; omit them with --store")
            }
        } catch { throw GD2Error(error.code, "cannot \(run.action): \(error.message)") }
        if creation == nil { try records.requireCapacity(for: run) }
    }

    func plan() async -> DryRunInfo {
        guard let name = volume?.name.description ?? creation?.name, let restore = run.restore
        else {
            let text =
                "the backup of the configuration store would be downloaded to a node that is "
                + "an etcd voter; the running store would not be changed"
            return DryRunInfo(changes: [PendingChange(.create, "cluster", text)], notes: notes)
        }
        let create = PendingChange(.create, "volume/\(name)", "volume \(name) would be created")
        let write =
            restore.overwrites && creation == nil
            ? PendingChange.loss(
                in: name, "restoring \(restore.path) would overwrite files in volume \(name)")
            : PendingChange(
                .create, "volume/\(name)", "\(restore.path) would be restored into volume \(name)")
        var plan = DryRunInfo(
            changes: (creation == nil ? [] : [create]) + [write],
            notes: notes + [
                "a dry run does not check that the path exists in the backup, "
                    + "that there is enough free space, or that any new bricks can be created"
            ])
        if let creation {
            let placement = await Self.placement(of: creation, core)
            plan.changes += placement.changes
            plan.notes += placement.notes
        }
        return plan
    }

    /// Returns what the bricks of a new volume would delete from the trash. A failure is only a
    /// note, because the real run places the bricks again.
    static func placement(of creation: VolCreateReq, _ core: any VolumeCore) async -> DryRunInfo {
        guard let size = creation.size, size > 0 else { return DryRunInfo(changes: []) }
        do throws(GD2Error) {
            let spaces = try await DevicePlanner.plan(.create(creation), core)
            return DryRunInfo(changes: spaces.losses, notes: spaces.notes)
        } catch {
            let note =
                "cannot place the new bricks, so their effect on the trash is unknown "
                + "(\(error.message))"
            return DryRunInfo(changes: [], notes: [note])
        }
    }

    mutating func start(for call: RouteCall) async throws(GD2Error) -> BackupJobInfo {
        if let creation {
            do { volume = try await core.create(creation, for: call) } catch {
                let hint =
                    creation.size == nil ? "" : "; to choose the bricks yourself, pass --bricks"
                throw GD2Error(error.code, error.message + hint)
            }
            run.volume = volume?.id
            notes.append(
                "volume \(creation.name) was created. If you need to retry this restore, "
                    + "omit --bricks and --size, and add --with-options "
                    + "to restore the volume's options and quota")
        }
        let job = try await BackupRecords.update(core) { [run, volume, core] in
            try await $0.begin(run, of: volume, core, for: call, now: .unixSeconds)
        }
        return BackupJobInfo(job: job, notes: notes)
    }

    private mutating func chooseVolume(
        _ name: String, _ path: VolumePath, _ request: BackupRestoreReq, _ entry: BackupReport.Entry
    ) async throws(GD2Error) {
        let time = entry.seconds.utcText.filter { $0 != "-" && $0 != ":" }
        var restore = BackupRun.Restore(path: path, label: "restored-\(time)")
        restore.overwrites = request.overwrite == true
        restore.skipsSpaceCheck = request.skipSpaceCheck == true
        volume = try await Self.find(name, core)
        restore.appliesDefinition = volume == nil || request.withOptions == true
        restore.isPrepared = !restore.appliesDefinition
        (run.restore, run.volume) = (restore, volume?.id)
        guard let volume else {
            guard let shape = BackupShape(tags: entry.tags) else {
                throw GD2Error(
                    .conflict,
                    "the backup does not record the volume type, so gd2 cannot create "
                        + "volume \(name); create it yourself, then restore again")
            }
            creation = try shape.request("\(try Snapshot.name(name, of: "volume"))", request)
            if shape.hasThinArbiter {
                notes.append(
                    "the original volume had a thin arbiter, which a restore does not recreate; "
                        + "if you need one, create the volume yourself with --thin-arbiter, "
                        + "then restore into it using --with-options")
            }
            return
        }
        guard request.bricks?.isEmpty != false, request.size == nil else {
            throw GD2Error(
                .conflict,
                "volume \(name) already exists; choose a new name with --to, or omit --bricks "
                    + "and --size to restore into the existing volume")
        }
        guard volume.head.snapshot == nil, volume.options["features.read-only"] != "on" else {
            throw GD2Error(
                .conflict, "volume \(name) is read-only; choose another volume with --to")
        }
        if !restore.appliesDefinition { _ = try await core.startedVolume("\(volume.id)") }
    }

    /// Returns the last complete backup up to `moment`, or the one with the requested ID. The
    /// backups of this cluster's own volume or store take precedence.
    static func choose(
        among entries: [BackupReport.Entry], _ request: BackupRestoreReq, until moment: Int64?,
        own origin: String?, in target: BackupTarget
    ) throws(GD2Error) -> BackupReport.Entry {
        let subject = request.volume.map { "volume \($0.prefix(220))" } ?? "the store"
        let see = "see glustercli backup list \(target.name)"
        if let id = request.id?.lowercased() {
            let found = entries.filter { id.count >= 4 && $0.id.hasPrefix(id) }
            guard found.count == 1 else {
                let cause =
                    id.count < 4 || found.count > 1
                    ? "backup ID \(id.debugDescription) is too short to identify one backup"
                    : "target \(target.name) has no backup of \(subject) with that ID"
                throw GD2Error(.notFound, "\(cause); \(see)")
            }
            return found[0]
        }
        let fitting = entries.filter { $0.receipt != nil && $0.seconds <= moment ?? .max }
        let own = fitting.filter { $0.tags["origin"] == origin }
        let candidates = own.isEmpty ? fitting : own
        guard let newest = candidates.max(by: { $0.seconds < $1.seconds }) else {
            let time = moment.map { " up to \($0.utcText)" } ?? ""
            throw GD2Error(
                .notFound,
                "target \(target.name) has no complete backup of \(subject)\(time); \(see)")
        }
        guard candidates.allSatisfy({ $0.tags["origin"] == newest.tags["origin"] }) else {
            throw GD2Error(
                .conflict,
                "target \(target.name) has backups of \(subject) from more than one source, "
                    + "such as different clusters; choose a backup with --id (\(see))")
        }
        return newest
    }

    /// After a volume was deleted and created again, the user may want the old one's files.
    static func namesakeNotes(of chosen: BackupReport.Entry, among entries: [BackupReport.Entry])
        -> [String]
    {
        let others = entries.filter {
            $0.receipt != nil && $0.tags["origin"] != chosen.tags["origin"]
        }
        // Another cluster's store cannot be restored.
        guard chosen.host != BackupReport.storeHost,
            let newest = others.max(by: { $0.seconds < $1.seconds })
        else { return [] }
        let source = "a different volume with the same name (\(newest.host))"
        return [
            "this backup target also contains backups of \(source); "
                + "to restore that volume's newest backup (\(newest.seconds.utcText)) instead, "
                + "pass --id \(newest.id.prefix(8))"
        ]
    }

    /// A date without a time includes that whole day.
    static func moment(_ request: BackupRestoreReq) throws(GD2Error) -> Int64? {
        guard let text = request.at else { return nil }
        guard request.id == nil else { throw GD2Error(.invalid, "pass --at or --id, not both") }
        guard let date = ParsedTime(text, endOfDay: true)?.date else {
            throw GD2Error(
                .invalid,
                "invalid time \(String(text.prefix(50)).debugDescription): expected a value such "
                    + "as \(ParsedTime.examples)")
        }
        return Int64(date.timeIntervalSince1970)
    }

    /// Accepts a former name, which older backups have.
    static func find(_ name: String?, _ core: any VolumeCore) async throws(GD2Error) -> Volume? {
        guard let name else { return nil }
        do { return try await core.volume(name) } catch {
            guard error.code == .notFound else { throw error }
        }
        return try await core.volumes().first { volume in
            volume.allNames.contains { "\($0)" == name }
        }
    }
}
