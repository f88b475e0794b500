import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import GlusterModel
import RESTAPI

struct BackupRestore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a volume, a directory, a file or the cluster configuration.",
        discussion: """
            Example:
              glustercli backup restore offsite gv0 --path /home/ann
              glustercli backup restore offsite gv0 --at 2026-03-01 --to gv1 \
            --bricks h{1,2,3}:/b/gv1
            By default, nothing is overwritten. If the file or directory exists, the restored \
            copy is named NAME.restored-TIME. Without --path, all files are restored into \
            /restored-TIME, or into the volume's root if the volume is empty. If the volume does \
            not exist, it is created with the saved layout, options and quota. With --store, the \
            backup of the cluster configuration is copied to a node that runs etcd, but is not \
            applied. To apply it, run glustercli cluster snapshot restore.
            """)

    @OptionGroup var common: CommonOptions
    @OptionGroup var job: BackupJobOptions
    @Argument(help: "The target's name.", completion: .backupTargets) var target: String
    @OptionGroup var subject: BackupSubject
    @Option(
        help: ArgumentHelp(
            "Use the last complete backup taken by this time: a UTC date, or 2d for 2 days "
                + "ago."))
    var at: String?
    @Option(help: "Use the backup with this ID, even if it is incomplete or from another cluster.")
    var id: String?
    @Option(help: "Restore only this path, relative to the volume's root.") var path: String?
    @Option(help: "The volume to restore into (default: the original).", completion: .volumes)
    var to: String?
    @Flag(help: "Replace existing files. Files that are not in the backup are kept.")
    var overwrite = false
    @Flag(help: "If the volume already exists, also restore its options and quota.")
    var withOptions = false
    @Flag(help: "Restore even if the volume may not have enough free space or quota.")
    var skipSpaceCheck = false
    @Option(
        parsing: .upToNextOption,
        help: "The bricks of a new volume, as HOST:/PATH, with any thin arbiter last.")
    var bricks: [String] = []
    @Option(
        help: ArgumentHelp(
            "If the volume does not exist, create it with this size on gd2-managed devices. "
                + "Example: 100G (default: the size saved in the backup)."),
        transform: { try SizeArgument($0).bytes })
    var size: UInt64?
    @Flag(help: "Create brick directories that don't exist.") var createBrickDir = false
    @Flag(help: "Allow bricks on the root file system.") var allowRootDir = false
    @Flag(help: "Allow mount points as bricks.") var allowMountAsBrick = false
    @Flag(help: "Skip the checks on new bricks, like volume create --force.") var force = false
    @OptionGroup var bandwidth: BackupLimitOption

    func request() throws -> BackupRestoreReq {
        var request = BackupRestoreReq()
        (request.volume, request.store, request.id) = (subject.volume, subject.store, id)
        request.at = try at.map(TimeText.restorePoint)
        (request.path, request.to, request.overwrite) = (path, to, overwrite)
        (request.withOptions, request.skipSpaceCheck) = (withOptions, skipSpaceCheck)
        (request.size, request.limit) = (size, bandwidth.limit)
        let isForced = bricks.last == "force"
        request.force = force || isForced
        let places = try bricks.dropLast(isForced ? 1 : 0).map(BrickSpec.init(validating:))
        if !places.isEmpty {
            request.bricks = places.map { BrickReq(peerid: $0.host, path: "\($0.path)") }
        }
        request.flags = [
            "create-brick-dir": createBrickDir, "allow-root-dir": allowRootDir,
            "allow-mount-as-brick": allowMountAsBrick,
        ].filter(\.value)
        return request
    }

    func run() async throws {
        try await running {
            let prompt =
                "Replace the files at \(path ?? "/") in volume \(to ?? subject.volume ?? "") with "
                + "the backed-up versions? Their current contents will be lost."
            let body = try request()
            let mayLose = await mayPurgeTrash(body)
            try await job.run(
                API.backupRestore(target, body: body), common,
                confirming: overwrite && !subject.store ? prompt : nil, mayLose: mayLose)
        }
    }

    /// Only a new volume on devices takes space from the trash. The plan for an existing volume
    /// would just repeat the prompt for `--overwrite`.
    private func mayPurgeTrash(_ body: BackupRestoreReq) async -> Bool {
        guard body.bricks == nil, let name = body.to ?? body.volume else { return false }
        guard overwrite else { return true }
        let existing = try? await common.client.get(API.volumeInfo(name))
        return existing == nil
    }
}
