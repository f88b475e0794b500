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
        if request.volume != nil { notes += Self.originNotes(of: entry, local: local) }
        notes += Self.warnings(about: entry, among: entries, request, until: moment)
        let known = records[local?.id, target.name].omission
        if let known, known.run == entry.tags["run"] {
            notes.append("a drill of the selected backup failed: \(known.failure.text)")
        }
        if target.damage != nil {
            notes.append("a drill found damage in the repository, so the restore may fail")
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
                    + "that there is enough free space and quota, or that new bricks can be created"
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
                throw GD2Error(error.code, error.message + hint, fields: error.fields)
            }
            run.volume = volume?.id
            let backup = (run.backup ?? "").prefix(8)
            notes.append(
                "volume \(creation.name) was created. If you need to retry this restore, "
                    + "omit --bricks, --size and --at, pass --id \(backup), and add --with-options "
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
        restore.origin = entry.tags["origin"].flatMap { VolumeID($0) }
        let origin = try await RestoredAccess.origin(restore.origin, core)
        notes += RestoredAccess.notes(
            origin: origin, target: volume, appliesOptions: restore.appliesDefinition)
        (run.restore, run.volume) = (restore, volume?.id)
        guard let volume else {
            guard let shape = BackupShape(tags: entry.tags) else {
                throw GD2Error(
                    .conflict,
                    "the backup does not record the volume type, so gd2 cannot create "
                        + "volume \(name); create it yourself, then restore again")
            }
            creation = try shape.request("\(try Snapshot.name(name, of: "volume"))", request)
            if shape.hasThinArbiter, creation?.thinArbiter == nil {
                notes.append(
                    "the original volume had a thin arbiter; the new volume gets one only if "
                        + "--bricks lists the thin arbiter after the other bricks")
            }
            return
        }
        guard request.bricks?.isEmpty != false, request.size == nil else {
            throw GD2Error(
                .conflict,
                "volume \(name) already exists; choose a new name with --to, or omit --bricks "
                    + "and --size to restore into the existing volume")
        }
        if let cause = Self.blocker(of: restore, into: volume) { throw GD2Error(.conflict, cause) }
        if !restore.appliesDefinition { _ = try await core.startedVolume("\(volume.id)") }
    }

    /// Bricks do not enforce these options on a mount with `--no-root-squash` (read-only-common.c,
    /// `is_readonly_or_worm_enabled`; worm.c, `worm_rename`), so gd2 must.
    static func blocker(of restore: BackupRun.Restore, into volume: Volume) -> String? {
        func isOn(_ key: String) -> Bool {
            ["on", "yes", "true", "enable", "1"].contains(volume.options[key]?.lowercased() ?? "")
        }
        let (name, elsewhere) = (volume.name, "choose another volume with --to")
        if volume.head.snapshot != nil { return "volume \(name) is read-only; \(elsewhere)" }
        for (key, state) in [("features.read-only", "read-only"), ("features.worm", "write-once")]
        where isOn(key) {
            return "volume \(name) is \(state); turn \(key) off for the restore, or \(elsewhere)"
        }
        guard restore.overwrites, isOn("features.worm-file-level") else { return nil }
        return "the files of volume \(name) are write-once (features.worm-file-level); "
            + "omit --overwrite, or \(elsewhere)"
    }

    /// Returns the last complete backup up to `moment`, or the one with the requested ID. If the
    /// volume exists, only an ID selects the backup of another volume with its name.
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
        guard request.volume == nil || origin == nil || !own.isEmpty else {
            let time = moment.map { " up to \($0.utcText)" } ?? ""
            throw GD2Error(
                .conflict,
                "target \(target.name) has no complete backup of \(subject)\(time), only of a "
                    + "different volume with the same name (deleted, or in another cluster); "
                    + "to restore that volume's files, select its backup with "
                    + "--id \(newest.id.prefix(8)) (\(see))")
        }
        guard candidates.allSatisfy({ $0.tags["origin"] == newest.tags["origin"] }) else {
            throw GD2Error(
                .conflict,
                "target \(target.name) has backups of \(subject) from more than one source, "
                    + "such as different clusters; choose a backup with --id (\(see))")
        }
        return newest
    }

    static func originNotes(of chosen: BackupReport.Entry, local: Volume?) -> [String] {
        guard let origin = chosen.tags["origin"], origin != local?.id.description else { return [] }
        return [
            "the selected backup is of a volume that was deleted or belongs to another cluster "
                + "(\(chosen.host), ID \(origin))"
        ]
    }

    /// Describes the flaws of the chosen backup, or the newer backup that was skipped for its
    /// flaws.
    static func warnings(
        about chosen: BackupReport.Entry, among entries: [BackupReport.Entry],
        _ request: BackupRestoreReq, until moment: Int64?
    ) -> [String] {
        if let doubts = chosen.doubts, !doubts.isEmpty {
            let reasons = doubts.joined(separator: "; ")
            return ["the selected backup is doubtful, so files may be missing: \(reasons)"]
        }
        guard chosen.receipt != nil else {
            return ["the selected backup is incomplete: some files are missing"]
        }
        let (origin, end) = (chosen.tags["origin"], moment ?? Int64.max)
        let own = entries.filter { $0.tags["origin"] == origin && $0.seconds <= end }
        guard request.id == nil, let newest = own.max(by: { $0.seconds < $1.seconds }),
            newest.seconds > chosen.seconds
        else { return [] }
        return [
            "a newer backup (\(newest.seconds.utcText)) was skipped because files may be missing "
                + "from it; to restore that backup instead, pass --id \(newest.id.prefix(8))"
        ]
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
