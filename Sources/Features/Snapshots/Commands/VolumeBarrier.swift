import ArgumentParser
package import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeBarrier: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "barrier",
        abstract: "Block fsyncs, deletes and renames, so that you can copy bricks consistently.",
        discussion: """
            Example:
              glustercli volume barrier gv0 enable
              glustercli volume barrier gv0 disable
            While the barrier is enabled, bricks do not acknowledge fsync, delete, rename or \
            truncate operations. The barrier expires after features.barrier-timeout (120 s by \
            default). If it expires before you disable it, the data that you copied may be \
            inconsistent, and "disable" reports an error. glustercli snapshot create manages the \
            barrier automatically.
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "enable or disable.", completion: .list(["enable", "disable"])) var action:
        String

    func run() async throws {
        try await running { try await common.apply(.barrier(on: name, action: action), change) }
    }
}

extension ReportOperation {
    /// With `isExclusive`, enabling fails if the barrier is already enabled.
    package static func barrier(on name: String, action: String, isExclusive: Bool = false) throws
        -> ReportOperation
    {
        let word = action.lowercased()
        guard ["enable", "disable"].contains(word) else {
            throw GD2Error(.invalid, "unknown action \"\(action)\": expected enable or disable")
        }
        let request =
            try word == "enable"
            ? API.barrierEnable(name).query("exclusive", isExclusive ? "true" : nil)
            : API.barrierDisable(name)
        return ReportOperation(changing: request, outcome: "volume barrier: command successful")
    }
}
