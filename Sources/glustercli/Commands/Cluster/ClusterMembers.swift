import ArgumentParser
import CLIClient
import RESTAPI

struct ClusterMembers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "members", abstract: "List the members of the store (etcd).",
        discussion: """
            Example: glustercli cluster members
            For an external etcd, this lists its endpoints.
            """)
    @OptionGroup var common: CommonOptions

    func run() async throws {
        try await running {
            let found = try await common.client.get(API.getMembers())
            try render(found, as: common.output, names: found.members.map(\.id)) {
                ClusterText.members(found)
            }
        }
    }
}
