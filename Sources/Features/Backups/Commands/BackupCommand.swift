import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup", abstract: "Back up volumes and the configuration store with restic.",
        discussion: """
            Example:
              glustercli backup target create offsite s3:https://s3.example.net/gluster \
            --credentials FILE
              glustercli backup schedule set gv0 --target offsite --every 1d --keep-daily 7
              glustercli backup restore offsite gv0 --path /home/ann
            To stop a backup or a restore, run glustercli job cancel.
            """,
        subcommands: [
            BackupTargetCommand.self, BackupCreate.self, BackupScheduleCommand.self,
            BackupStatusCommand.self, BackupList.self, BackupShow.self, BackupRestore.self,
            BackupDrill.self, BackupPrune.self,
        ])

    static func storePrompt(_ target: String?) -> String {
        "Back up the configuration store to \(target ?? "the backup target")? "
            + "The backup contains the cluster's secrets, "
            + "so anyone with access to the repository and its password can take over the cluster."
    }
}

/// A volume, or the store.
struct BackupSubject: ParsableArguments {
    @Argument(help: "The volume's name.", completion: .volumes) var volume: String?
    @Flag(help: "Operate on the configuration store instead of a volume.") var store = false

    var text: String { volume.map { "volume \($0)" } ?? "the store" }

    func validate() throws {
        guard (volume != nil) != store else {
            throw ValidationError("name a volume or pass --store, but not both")
        }
    }
}

struct BackupLimitOption: ParsableArguments {
    @Option(
        help: "Bandwidth limit in bytes per second, such as 10M.",
        transform: { try SizeArgument($0.hasSuffix("/s") ? String($0.dropLast(2)) : $0).bytes })
    var limit: UInt64?
}

/// The flags of a command that starts a job.
struct BackupJobOptions: ParsableArguments {
    @OptionGroup var change: ChangeOptions
    @Flag(name: .customLong("async"), help: "Print the job ID instead of waiting for the job.")
    var isAsync = false

    func run(
        _ request: APIRequest<BackupJobInfo>, _ common: CommonOptions,
        confirming prompt: String? = nil, mayLose: Bool = false,
        afterwards: (_ result: String) async -> Void = { _ in }
    ) async throws {
        let operation = ChangeOperation(request, confirming: prompt).confirmingLosses(if: mayLose)
        guard let started = try await common.apply(operation, change)?.value else { return }
        for note in started.notes { writeError("note: \(note)") }
        guard !isAsync else {
            return try render(started, as: common.output, names: [started.job]) {
                started.job + "\n"
            }
        }
        let job = try await JobWatch(client: common.client, limit: .seconds(common.timeout))
            .follow(started.job)
        try render(job, as: common.output, names: [job.id]) { job.progress.text + "\n" }
        await afterwards(job.progress.text)
    }
}

/// The arguments that a backup and a drill share.
struct BackupStartOptions: ParsableArguments {
    @OptionGroup var subject: BackupSubject
    @Option(
        help: "The backup target (required if more than one is configured).",
        completion: .backupTargets)
    var target: String?
    @OptionGroup var bandwidth: BackupLimitOption

    var body: BackupStartReq {
        var body = BackupStartReq()
        (body.target, body.limit) = (target, bandwidth.limit)
        return body
    }
}

struct BackupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Back up a volume or the configuration store now.",
        discussion: """
            Example: glustercli backup create gv0 --target offsite --limit 10M
            If the volume supports snapshots, the backup is made from a temporary snapshot.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var job: BackupJobOptions
    @OptionGroup var start: BackupStartOptions
    @Flag(help: "Read every file, even if it looks unchanged.") var full = false

    func run() async throws {
        try await running {
            let subject = start.subject
            var body = start.body
            if full { body.full = true }
            let request =
                try subject.volume.map { try API.volumeBackupCreate($0, body: body) }
                ?? API.storeBackupCreate(body: body)
            try await job.run(
                request, common,
                confirming: subject.store ? BackupCommand.storePrompt(body.target) : nil,
                afterwards: warnIfDoubtful
            )
        }
    }

    /// The job of a doubtful backup succeeds, but its result becomes a failure in the status.
    private func warnIfDoubtful(_ result: String) async {
        // The result already has the doubts, so an error here must not fail the command.
        guard let volume = start.subject.volume,
            let all = try? await common.client.get(API.volumeBackupStatus(volume))
        else { return }
        for failure in all.flatMap(\.failures) where failure.text.hasPrefix(result) {
            writeError("warning: the backup is doubtful\(failure.text.dropFirst(result.count))")
        }
    }
}

struct BackupDrill: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drill", abstract: "Test that the last good backup can be restored.",
        discussion: """
            Example: glustercli backup drill gv0
            A drill restores up to 24 files to a temporary directory, and compares them with \
            the checksums and metadata that were recorded during the backup. It then checks the \
            restic repository's structure and the next part of its data, and looks in the volume \
            for files that are missing from the backup. The volume is not changed.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var job: BackupJobOptions
    @OptionGroup var start: BackupStartOptions

    func run() async throws {
        try await running {
            let (subject, body) = (start.subject, start.body)
            try await job.run(
                subject.volume.map { try API.volumeBackupDrill($0, body: body) }
                    ?? API.storeBackupDrill(body: body), common)
        }
    }
}

struct BackupPrune: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prune", abstract: "Delete expired backups and free their space now.",
        discussion: """
            Example: glustercli backup prune offsite
            A backup expires when it falls outside its schedule's retention policy (the --keep \
            flags). gd2 automatically deletes expired backups after each backup, and frees \
            their space once a day. Backups of other clusters, and of volumes without a \
            schedule, never expire.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var job: BackupJobOptions
    @Argument(
        help: "The backup target (required if there are several).", completion: .backupTargets)
    var target: String?
    @Option(
        help: ArgumentHelp(
            "Let this volume's backups expire again after a sharp drop in files or bytes.",
            valueName: "volume"),
        completion: .volumes)
    var confirmDrop: String?

    func run() async throws {
        try await running {
            let target = try await common.backupTarget(self.target)
            let request = try API.backupPrune(target).query("confirm-drop", confirmDrop)
            try await job.run(request, common, mayLose: true)
        }
    }
}

extension CommonOptions {
    /// Returns `name`, or else the name of the cluster's only target.
    func backupTarget(_ name: String?) async throws -> String {
        if let name { return name }
        let names = try await client.get(API.backupTargetList()).map(\.name)
        if names.count == 1 { return names[0] }
        throw GD2Error(
            .invalid,
            names.isEmpty
                ? "no backup target is configured; add one with glustercli backup target create"
                : "specify a backup target; choose from: \(names.joined(separator: ", "))")
    }
}

extension CompletionKind {
    static var backupTargets: CompletionKind { .names(in: API.backupTargetList()) }
}
