public import ArgumentParser
import CLIClient
import GD2Error
import ProfileAPI
import RESTAPI

public struct VolumeProfile: AsyncParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "profile",
        abstract: "Show which calls the bricks get, and how long they take.",
        discussion: """
            Example:
              glustercli volume profile gv0 start
              glustercli volume profile gv0 info
            Actions:
              start              the bricks measure each call, which costs a little
              info               what they did since they started, and since the last info
              info incremental   only since the last info; with peek, it does not count as one
              info cumulative    only since they started
              info clear         they count from 0 again
              stop               they measure no more
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String
    @Argument(help: "What to do.") var action: [String]

    public init() {}

    public func run() async throws {
        try await running {
            let path = try RoutePath.volume(name) + "/profile/"
            let option = try Self.option(action)
            guard ["start", "stop"].contains(option) else {
                let bricks = try await common.client.get(path + option, as: [BrickProfileInfo].self)
                return try render(bricks, as: common.output, names: bricks.map(\.name)) {
                    bricks.map { $0.text(isCleared: option == "info-clear") }.joined()
                }
            }
            if change.dryRun { return try await common.plan("POST", path + option, nil) }
            _ = try await common.change("POST", path + option, nil)
            guard common.output == .table else { return }
            let verb = option == "start" ? "Starting" : "Stopping"
            try write("\(verb) volume profile on \(name) has been successful\n")
        }
    }

    /// As `gluster` takes them; the last part of the route.
    static func option(_ words: [String]) throws(GD2Error) -> String {
        let option = words.map { $0.lowercased() }.joined(separator: "-")
        let known = [
            "start", "stop", "info", "info-peek", "info-incremental", "info-incremental-peek",
            "info-cumulative", "info-clear",
        ]
        guard known.contains(option) else {
            throw GD2Error(
                .invalid,
                "volume profile has no action \"\(words.joined(separator: " "))\": see glustercli "
                    + "volume profile --help")
        }
        return option
    }
}
