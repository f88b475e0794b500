import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct GroupDelete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete",
        abstract: "Delete a group that you created; volumes keep their options.",
        discussion: "Example: glustercli volume group delete mine")
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The group's name.", completion: .names(at: "/v1/volumes/options-group"))
    var name: String

    func run() async throws {
        try await running {
            let groups = try await common.client.get(GroupCommand.path, as: [OptionGroupInfo].self)
            let exists = groups.contains { $0.name == name }
            if !exists, try await !common.hasSucceeded() {
                throw GD2Error(
                    .notFound, "there is no group \(name); glustercli volume group list shows them")
            }
            let own = "\(GroupCommand.path)/\(RoutePath.escaped(name))"
            if change.dryRun { return try await common.plan("DELETE", own, nil) }
            _ = try await common.change("DELETE", own, nil)
            if common.output == .table { try write("group \(name) deleted\n") }
        }
    }
}
