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
            Writes the bricks and options that the volume's nodes last used back to the store. \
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
            try common.say("volume \(name) attached")
        }
    }
}

struct VolumeAbandon: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "abandon",
        abstract: "After a store restore, abandon bricks that were added since the snapshot.",
        discussion: """
            Example: glustercli volume abandon gv0 --discard-data
            The volume keeps the topology in the restored store. If the store does not have the \
            volume, it is treated as deleted. Newer bricks that gd2 created go to the trash; \
            other brick directories keep their files.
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
                    "cannot abandon volume \(name) without --discard-data; "
                        + "to keep its files instead, run glustercli volume attach \(name)")
            }
            try await common.confirmLoss(of: request, if: discard.discardData)
            try await common.change(request)
            try common.say("volume \(name): abandoned the changes made since the store snapshot")
        }
    }
}
