import ArgumentParser
package import CLIClient
import FeatureAPI
import GD2Error
import RESTAPI

struct VolumeProfile: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "profile",
        abstract: "Show the number and latency of file operations on each brick.",
        discussion: """
            Example:
              glustercli volume profile gv0 start
              glustercli volume profile gv0 info
            Actions:
              start              start profiling, which adds a small overhead
              info               show both cumulative and incremental statistics
              info incremental   show statistics since the last "info", and reset them
                                 (append "peek" to skip the reset)
              info cumulative    show statistics since the bricks started
              info clear         reset the statistics
              stop               stop profiling
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "The action to run.") var action: [String]

    func run() async throws {
        try await running {
            let isInfo = try Self.option(action).hasPrefix("info")
            let names = isInfo ? try await common.brickNames(of: name) : BrickNames()
            try await common.apply(.profile(of: name, arguments: action, names: names), change)
        }
    }

    /// Converts arguments in `gluster` syntax to the last component of the route.
    static func option(_ arguments: [String]) throws(GD2Error) -> String {
        let option = arguments.map { $0.lowercased() }.joined(separator: "-")
        let known = [
            "start", "stop", "info", "info-peek", "info-incremental", "info-incremental-peek",
            "info-cumulative", "info-clear",
        ]
        guard known.contains(option) else {
            throw GD2Error(
                .invalid,
                "unknown profile action \"\(arguments.joined(separator: " "))\"; see glustercli "
                    + "volume profile --help"
            )
        }
        return option
    }
}

extension ReportOperation {
    package static func profile(
        of name: String, arguments: [String], names: BrickNames = BrickNames()
    ) throws -> ReportOperation {
        try checkVolumeName(name)
        let option = try VolumeProfile.option(arguments)
        guard ["start", "stop"].contains(option) else {
            return try ReportOperation(reading: API.profileVolume(name, option)) { bricks in
                let text = names.apply(to: bricks, at: \.name).map {
                    $0.text(isCleared: option == "info-clear")
                }.joined()
                return Report(bricks, names: bricks.map(\.name), table: text)
            }
        }
        let (route, verb) =
            option == "start" ? (API.profileStart, "Starting") : (API.profileStop, "Stopping")
        return try ReportOperation(
            changing: route(name), outcome: "\(verb) volume profile on \(name) has been successful")
    }
}
