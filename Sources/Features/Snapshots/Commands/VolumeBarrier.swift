import ArgumentParser
package import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeBarrier: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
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

    func run() async throws {
        try await running { try await common.apply(.barrier(on: name, action: action), change) }
    }
}

extension ReportOperation {
    package static func barrier(on name: String, action: String) throws -> ReportOperation {
        let word = action.lowercased()
        guard ["enable", "disable"].contains(word) else {
            throw GD2Error(.invalid, "unknown action \(action); use enable or disable")
        }
        let route = word == "enable" ? API.barrierEnable : API.barrierDisable
        return try ReportOperation(
            changing: route(name), outcome: "volume barrier: command successful")
    }
}
