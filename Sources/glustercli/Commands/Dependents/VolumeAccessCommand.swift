import ArgumentParser
import CLIClient
import RESTAPI

struct VolumeAccessCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "access", abstract: "Show who can reach a volume's files.",
        discussion: "Example: glustercli volume access gv0")
    @OptionGroup var common: CommonOptions
    @Argument(help: "The volume's name.", completion: .volumes) var name: String

    func run() async throws {
        try await running {
            let all: [AccessInfo] = try await common.client.get(API.volumeAccess(name))
            let rows: [[String]] = all.map {
                [$0.kind, $0.name, $0.isOpen ? "yes" : "no", $0.admits]
            }
            try render(all, as: common.output, names: all.map { "\($0.kind)/\($0.name)" }) {
                Table(headers: ["KIND", "NAME", "OPEN", "ADMITS"], rows: rows).text
            }
        }
    }
}
