import ArgumentParser
import CLIClient
import FeatureAPI
import Formats
import GD2Error
import RESTAPI

struct DeviceReplace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replace", abstract: "Replace a disk with a new disk on the same node.",
        discussion: """
            Example:
              glustercli device replace h1 /dev/sdb
              glustercli device replace h1 /disk1
              glustercli device replace h1 /dev/sdb /dev/sdf --failed
            With one path, the new disk has taken the old disk's place, and the missing bricks are \
            rebuilt on it. The path is a device, or the mount point of a disk with bricks that you \
            created.
            With two paths, the new device is added with the old device's tags and receives its \
            bricks. The old device is then removed.
            If the command is interrupted, run it again to resume.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var named: DeviceArguments
    @Argument(help: "The path of the new disk or directory (default: the same path).")
    var new: String?
    @OptionGroup var disk: FailedOption
    @OptionGroup var discard: DiscardOption
    @OptionGroup var fences: FenceOption
    @Flag(help: "With one path, accept a directory that is not a mount point.") var force = false
    @Option(
        help: ArgumentHelp(
            "Erase the new disk first. To confirm, specify its path again after --wipe.",
            valueName: "disk"))
    var wipe: String?

    func run() async throws {
        try await running {
            if let new, new.split(separator: "/") != named.device.split(separator: "/") {
                try await move(to: new)
            } else {
                try await rebuild()
            }
        }
    }

    private var name: String { "\(named.node):\(named.device)" }

    private func rebuild() async throws {
        var body = DiskReplaceReq(peer: named.node, path: named.device)
        (body.wipe, body.fence, body.discardData) = (wipe, fences.field, discard.field)
        (body.failed, body.force) = (disk.failed, force)
        let request = API.diskReplace(body: body)
        if change.dryRun { return try await common.plan(request) }
        if common.prompts, try await !common.hasSucceeded() {
            let plan = try await common.client.dryRun(request)
            for step in plan.changes { writeError(step.text) }
            if !plan.changes.isEmpty { try common.confirm("Replace disk \(name)?") }
        }
        let info = try await common.change(request).value
        for text in info.skipped { writeError("warning: \(text)") }
        if let job = info.job {
            let watch = JobWatch(client: try common.client, limit: .seconds(common.timeout))
            _ = try await watch.follow(job)
        }
        guard info.skipped.isEmpty else {
            throw GD2Error(
                .conflict,
                "disk \(name) is still missing \(info.skipped.count.counted("brick")); "
                    + "see the warnings above")
        }
        try render(info, as: common.output, names: [name]) {
            info.job == nil
                ? "disk \(name) works, and has no bricks to rebuild\n"
                : "disk \(name) replaced; run glustercli doctor to check for pending heals\n"
        }
    }

    private func move(to new: String) async throws {
        guard !force, !discard.discardData else {
            throw GD2Error(
                .invalid, "--force and --discard-data apply only to a new disk at the same path")
        }
        var moving = Moving(common, node: named.node, device: named.device, isFailed: disk.failed)
        (moving.request.to, moving.request.fence) = (new, fences.field)
        if !change.dryRun, try await common.hasSucceeded() { return try await moving.remove(named) }
        let old = try await common.client.get(API.deviceInfo(named.node, named.device)).first
        var addition = DeviceAddReq(device: new)
        (addition.tags, addition.overcommit, addition.wipe) = (old?.tags, old?.overcommit, wipe)
        let request = try API.deviceAdd(named.node, body: addition)
        let isNew = try await common.client.get(API.devicesInPeer(named.node)).allSatisfy {
            $0.device.split(separator: "/") != new.split(separator: "/")
        }
        // Validate the moves before the new disk is formatted.
        var plan = DryRunInfo(changes: [])
        var moves = moving.request
        if isNew {
            plan = try await common.client.dryRun(request)
            moves.adding = addition
        }
        do {
            plan = plan.appending(try await common.client.dryRun(API.deviceMoveStart(body: moves)))
        } catch let error as GD2Error where isNew && error.code == .notFound && moves.fence == nil {
            // An older gd2-rest ignores the `adding` field.
        }
        if change.dryRun { return try await moving.show(plan, thenRemoving: named) }
        try await moving.confirm(
            "Move all bricks from \(name) to \(new) and remove the old device?", removing: named,
            isNew: isNew)
        if isNew { try await common.change(request, step: "add") }
        try await moving.remove(named)
    }
}
