import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct GroupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a group of options.",
        discussion: """
            Example:
              glustercli volume group create mine performance.cache-size 64MB
              glustercli volume group create mine --file /var/lib/glusterd/groups/mine
            """)
    @OptionGroup var common: CommonOptions
    @OptionGroup var change: ChangeOptions
    @Argument(help: "The group's name.") var name: String
    @Argument(help: "Pairs of KEY VALUE.") var arguments: [String] = []
    @Option(help: "A file with one KEY=VALUE per line, like glusterd's group files.")
    var file: String?
    @Option(help: "What the group is for.") var description: String?

    func run() async throws {
        try await running {
            guard arguments.count.isMultiple(of: 2) else {
                throw GD2Error(.invalid, "options must be pairs of KEY VALUE")
            }
            var options = stride(from: 0, to: arguments.count, by: 2).map {
                OptionGroupInfo.Option(name: arguments[$0], onValue: arguments[$0 + 1])
            }
            if let file { options += try GroupFile.options(at: file) }
            let group = OptionGroupInfo(
                name: name, options: options, description: description)
            try await common.apply(
                API.optionGroupCreate(body: group), change, outcome: "group \(name) created")
        }
    }
}
