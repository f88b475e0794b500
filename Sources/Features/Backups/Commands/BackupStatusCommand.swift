import ArgumentParser
import CLIClient
package import FeatureAPI
import GD2Error
import RESTAPI

struct BackupStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show backup schedules, and the last good backups and drills (test restores).",
        discussion: "Example: glustercli backup status gv0")

    @OptionGroup var common: CommonOptions
    @Argument(help: "Show only this volume.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let all = try await common.client.get(
                volume.map { try API.volumeBackupStatus($0) } ?? API.backupStatusList())
            try render(all, as: common.output, names: all.map(\.subject)) {
                guard !all.isEmpty else {
                    return "no backups of \(volume.map { "volume \($0)" } ?? "existing volumes"); "
                        + "to list backups of deleted volumes or other clusters, run "
                        + "glustercli backup list TARGET\n"
                }
                return all.map(\.details).joined(separator: "\n")
            }
        }
    }
}

struct BackupList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the backups in a target.",
        discussion: """
            Example: glustercli backup list offsite gv0
            The ORIGIN column distinguishes volumes that have the same name, for example in \
            different clusters.
            """)

    @OptionGroup var common: CommonOptions
    @Argument(
        help: "The backup target (required if there are several).", completion: .backupTargets)
    var target: String?
    @Argument(help: "List only this volume.", completion: .volumes) var volume: String?

    func run() async throws {
        try await running {
            let target = try await common.backupTarget(self.target)
            let request = try API.backupList(target)
            let all = try await common.client.get(
                volume.map { request.query("volume", $0) } ?? request)
            try render(all, as: common.output, names: all.map(\.id)) {
                let headers = [
                    "ID", "VOLUME", "ORIGIN", "TIME", "STATE", "SOURCE", "FILES", "SIZE",
                ]
                let doubts: [String] = all.flatMap { backup in
                    (backup.doubts ?? []).map { "backup \(backup.id) is doubtful: \($0)\n" }
                }
                return Table(headers: headers, rows: all.map(\.row)).text + doubts.joined()
            }
        }
    }
}

struct BackupShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a backup.",
        discussion: "Example: glustercli backup show 4f2a91c0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The backup's ID.") var id: String
    @Option(help: "The backup target (required if there are several).", completion: .backupTargets)
    var target: String?

    func run() async throws {
        try await running {
            let target = try await common.backupTarget(self.target)
            let all = try await common.client.get(API.backupList(target))
            try common.showItem("backup", id, in: all) { $0.id }
        }
    }
}

extension BackupInfo {
    fileprivate var row: [String] {
        let state = complete ? "complete" : doubts == nil ? "incomplete" : "doubtful"
        return [
            id, volume ?? "(store)", String(origin.prefix(8)), time,
            state, fromSnapshot ? "snapshot" : "live",
            files?.description ?? "-", size.map(bytes) ?? "-",
        ]
    }
}

extension BackupStatus {
    /// One line for `glustercli status`.
    package var summary: String {
        "backup of \(subject) to \(target): last success: \(lastGood?.age ?? "never"); last test "
            + "restore: "
            + (lastDrill?.age ?? "never")
    }

    var subject: String { volume ?? "the store" }

    var details: String {
        let drills = schedule?.drillEvery.map {
            $0 == "never" ? ", no drills" : ", drill every \($0)"
        }
        let due: String? = paused == true ? "paused until the volume is started" : next
        let lines =
            [
                "schedule: " + (schedule?.text ?? "none") + (drills ?? ""),
                job.map { "running: job \($0)" } ?? due.map { "next backup: \($0)" },
                "last good backup: " + (lastGood.map { "\($0.age); \($0.text)" } ?? "never"),
                "last good drill: " + (lastDrill.map { "\($0.age); \($0.text)" } ?? "never"),
            ].compactMap(\.self) + failures.map { "\($0.operation) FAILED \($0.age): \($0.text)" }
        return "\(subject) to \(target)\n" + lines.map { "  \($0)\n" }.joined()
    }
}

extension BackupResult {
    fileprivate var age: String { TimeText.short(ageSeconds) + " ago" }
}
