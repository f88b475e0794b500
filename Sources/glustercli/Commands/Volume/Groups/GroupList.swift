import ArgumentParser
import CLIClient
import RESTAPI

struct GroupList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List groups of options.",
        discussion: "Example: glustercli volume group list")
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let groups = try await common.client.get(API.optionGroupList())
            try render(groups, as: common.output, names: groups.map(\.name)) {
                Table(
                    headers: ["GROUP", "OPTIONS", "DESCRIPTION"],
                    rows: groups.map {
                        [$0.name, String($0.options.count), $0.description ?? ""]
                    }
                ).text
            }
        }
    }
}
