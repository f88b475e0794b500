import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct GroupShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the options of a group.",
        discussion: "Example: glustercli volume group show virt")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The group's name.", completion: .names(in: API.optionGroupList()))
    var name: String

    func run() async throws {
        try await running {
            let groups = try await common.client.get(API.optionGroupList())
            guard let group = groups.first(where: { $0.name == name }) else {
                throw GD2Error(
                    .notFound,
                    "option group \(name) does not exist; see glustercli volume group list")
            }
            try render(group, as: common.output, names: group.options.map(\.name)) {
                Table(
                    headers: ["OPTION", "VALUE"],
                    rows: group.options.map { [$0.name, $0.onValue] }
                ).text
            }
        }
    }
}
