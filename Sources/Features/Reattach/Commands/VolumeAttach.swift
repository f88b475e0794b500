import ArgumentParser
import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeAttach: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "attach",
        abstract: "Recover a volume that is missing or outdated after restoring the store (etcd).",
        discussion: """
            Example: glustercli volume attach gv0
            Each node saves the latest brick list and options of its volumes. This command copies \
            that configuration back into the store. \
            glustercli doctor lists the volumes that need to be attached.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var fence: FenceOption
    @OptionGroup var discard: DiscardOption
    @Argument(help: "The volume's name or ID.") var name: String

    func run() async throws {
        try await running {
            let request = try API.volumeAttach(
                name, body: AttachReq(fence: fence.field, discardData: discard.field))
            if change.dryRun { return try await common.plan(request) }
            try await common.confirmLoss(of: request, if: discard.discardData)
            try await common.change(request)
            try common.printOutcome("volume \(name) attached")
        }
    }
}

struct VolumeAbandon: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "abandon",
        abstract: "Discard bricks that are missing from a restored cluster configuration.",
        discussion: """
            Example: glustercli volume abandon gv0 --discard-data
            Use this command after you restore the store (the cluster configuration) from a \
            backup. Bricks that were added to the volume after the backup are discarded. If the \
            volume itself is not in the backup, it is treated as deleted. Discarded bricks that \
            gd2 created go to gd2's trash and are later deleted with all their files (see \
            glustercli trash list). The files of other bricks stay on disk.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var fence: FenceOption
    @OptionGroup var discard: DiscardOption
    @Argument(help: "The volume's name or ID.") var name: String

    func run() async throws {
        try await running {
            let request = try API.volumeAbandon(name, body: AttachReq(fence: fence.field))
            if change.dryRun { return try await common.plan(request) }
            guard discard.discardData else {
                throw GD2Error(
                    .invalid,
                    "cannot abandon volume \(name) without --discard-data: "
                        + "this command discards the bricks that were added "
                        + "since the store (etcd) was backed up; "
                        + "to keep them, run glustercli volume attach \(name)")
            }
            try await common.confirmLoss(of: request, if: discard.discardData)
            try await common.change(request)
            try common.printOutcome(
                "volume \(name): abandoned the changes made since the store (etcd) was backed up")
        }
    }
}
