import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List volumes.",
        discussion: "Example: glustercli volume list -o name")
    @OptionGroup var common: CommonOptions
    @OptionGroup var watch: WatchOption

    func run() async throws {
        try await watch.running(common) {
            let volumes = try await common.client.volumes()
            try render(volumes, as: common.output, names: volumes.map(\.name)) {
                Table(
                    headers: ["NAME", "TYPE", "STATE", "BRICKS"],
                    rows: volumes.map {
                        [
                            $0.name, $0.type.rawValue, $0.state.rawValue,
                            "\($0.subvols.map(\.bricks.count).reduce(0, +))",
                        ]
                    }
                ).widened(
                    if: common.isWide, ["ID", "HOSTS"],
                    volumes.map {
                        [
                            $0.id,
                            Set($0.subvols.flatMap(\.bricks).map(\.shownHost)).sorted().joined(
                                separator: ","),
                        ]
                    }
                ).text
            }
        }
    }
}
