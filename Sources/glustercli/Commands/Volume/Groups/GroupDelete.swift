import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct GroupDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete a custom option group. Volumes keep their options.",
        discussion: "Example: glustercli volume group delete mine")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The group's name.", completion: .names(in: API.optionGroupList()))
    var name: String

    func run() async throws {
        try await running {
            let groups = try await common.client.get(API.optionGroupList())
            let exists = groups.contains { $0.name == name }
            if !exists, try await !common.hasSucceeded() {
                throw GD2Error(
                    .notFound,
                    "option group \(name) does not exist; see glustercli volume group list")
            }
            try await common.apply(
                API.optionGroupDelete(name), change, outcome: "group \(name) deleted")
        }
    }
}
