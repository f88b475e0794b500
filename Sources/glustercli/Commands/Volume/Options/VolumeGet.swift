import ArgumentParser
import CLIClient
import GD2Error
import RESTAPI

struct VolumeGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get", abstract: "Show options and their defaults.",
        discussion: """
            Example:
              glustercli volume get gv0 performance.cache-size --describe
              glustercli volume get gv0 modified
            """)
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name, or all.", completion: .volumes) var name: String
    @Argument(
        help: "An option name, \"all\", or \"modified\" (only options that are set).",
        completion: .names(in: API.optionCatalogue())) var option = "all"
    @Flag(help: "Explain each option and its values.") var describe = false

    func run() async throws {
        try await running {
            if name != "all" { try checkVolumeName(name) }
            var options: [VolumeOptionInfo]
            if ["all", "modified"].contains(option) {
                options = try await common.client.get(
                    name == "all" ? API.getClusterOptions() : API.volumeOptionsGet(name))
                if option == "modified" { options.removeAll { !$0.modified } }
            } else {
                guard option.utf8.allSatisfy({ $0 > 0x20 && $0 != 0x7f }) else {
                    throw GD2Error(.invalid, "invalid option name \"\(option)\"")
                }
                // GlusterD2's names keep their slashes: `cluster/replicate.eager-lock`.
                let request =
                    try name == "all"
                    ? API.getClusterOption(option) : API.volumeOptionGet(name, option)
                options = [try await common.client.get(request)]
            }
            if describe, option == "all" || option == "modified" {
                options = try await explained(options)
            }
            try render(options, as: common.output, names: options.map(\.name)) {
                describe ? options.map(\.described).joined(separator: "\n") : Self.table(options)
            }
        }
    }

    /// Adds the descriptions and accepted values.
    private func explained(_ options: [VolumeOptionInfo]) async throws -> [VolumeOptionInfo] {
        let all = try await common.client.get(API.optionCatalogue())
        let known = Dictionary(all.map { ($0.name, $0) }) { first, _ in first }
        return options.map { option in
            guard var info = known[option.name] else { return option }
            (info.value, info.modified) = (option.value, option.modified)
            return info
        }
    }

    private static func table(_ options: [VolumeOptionInfo]) -> String {
        Table(
            headers: ["OPTION", "VALUE", "DEFAULT", "SET"],
            rows: options.map {
                [
                    $0.name, $0.value.isEmpty ? "-" : $0.value,
                    $0.defaultValue.isEmpty ? "-" : $0.defaultValue, $0.modified ? "yes" : "",
                ]
            }
        ).text
    }
}
