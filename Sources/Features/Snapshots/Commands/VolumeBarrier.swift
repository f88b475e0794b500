public import ArgumentParser
import CLIClient
import GD2Error

public struct VolumeBarrier: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "barrier",
        abstract: "Hold back what clients wait for, while you copy the bricks.",
        discussion: """
            Example:
              glustercli volume barrier gv0 enable
              glustercli volume barrier gv0 disable
            Meanwhile, bricks acknowledge no fsync, removal, rename or truncation. They lift the \
            barrier by themselves after features.barrier-timeout (120 s), and then disable fails: \
            the copies may differ. glustercli snapshot create does all this by itself.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "enable or disable.", completion: .list(["enable", "disable"])) var action:
        String

    public init() {}

    public func run() async throws {
        try await running {
            let word = action.lowercased()
            guard ["enable", "disable"].contains(word) else {
                throw GD2Error(.invalid, "unknown action \(action); use enable or disable")
            }
            let path = try RoutePath.volume(name) + "/barrier/" + word
            if change.dryRun { return try await common.plan("POST", path, nil) }
            _ = try await common.change("POST", path, nil)
            if common.output == .table { try write("volume barrier: command successful\n") }
        }
    }
}
