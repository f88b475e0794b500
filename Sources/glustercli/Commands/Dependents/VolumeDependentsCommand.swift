import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeDependentsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dependents",
        abstract: "Show what uses a volume, and the effect of each change.",
        discussion: "Example: glustercli volume dependents gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            let dependents = try await common.client.get(API.volumeDependents(name))
            try common.render(dependents: dependents)
        }
    }
}
